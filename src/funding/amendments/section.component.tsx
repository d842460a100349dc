import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { worded } from '#kit/http/objection.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { ContractLink } from '../agreements/repayment.component.tsx';
import { Pieces, type Reading } from '../applications/list.component.tsx';
import { applicationWords } from '../applications/messages.ts';
import { DocumentLinks, openSteps, StepLinks } from '../applications/section.component.tsx';
import { fundingWords } from '../core/messages.ts';
import { withCellsMarked } from '../core/pasted-tables.rules.ts';
import { PastedText } from '../core/pasted-text.component.tsx';
import { actSaid } from '../ledger/acts.rules.ts';
import { approvedAmendments, pendingAmendment } from '../model/amendment.rules.ts';
import { type Amendment, isImported } from '../model/application.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { amendmentTitle, changesOf, repaymentChanges } from './changes.messages.ts';
import { amendmentWords } from './messages.ts';

export const amendmentSteps = ['approveAmendment', 'amend', 'abandonAmendment'] as const;

/** Approved amendments are public. Only those who oversee the envelope read a draft. */
function shownAmendments({ application, reader }: Reading): Amendment[] {
  const draft = reader === 'overseer' ? pendingAmendment(application) : null;
  return [...approvedAmendments(application), ...(draft ? [draft] : [])];
}

export function Amendments(reading: Reading): VNode | null {
  const w = inLang(amendmentWords, reading.visit.lang);
  const shown = shownAmendments(reading);
  if (shown.length === 0 && openSteps(reading, amendmentSteps).length === 0) return null;
  return (
    <section id="avenants" class="stack">
      <h2>{w.amendments}</h2>
      {shown.length === 0 && <p class="muted">{w.none}</p>}
      <StepLinks {...reading} among={amendmentSteps} />
      {shown.toReversed().map((one) => (
        <AmendmentCard key={one.terms.id} {...reading} amendment={one} heading="h3" />
      ))}
    </section>
  );
}

interface CardProps extends Reading {
  readonly amendment: Amendment;
  readonly heading: 'h2' | 'h3';
}

export function AmendmentCard({ amendment, heading: Heading, ...reading }: CardProps): VNode {
  const { visit, application } = reading;
  const { lang } = visit;
  const [w, said] = [inLang(amendmentWords, lang), inLang(applicationWords, lang)];
  const { decision } = amendment;
  const title = amendmentTitle(amendment, lang);
  const [amount, limit] = [amendment.terms.cents, application.askedCents];
  const privateChanges =
    reading.reader === 'public' ? [] : repaymentChanges(amendment, application.instrument, lang);
  const contract = privateChanges.length > 0 && amendment.terms.repayment?.contract;
  return (
    <article class="panel stack" data-gap="small">
      <Heading>{title}</Heading>
      {!decision && application.call.rules.demands.includes('committee') && <p>{w.needsVote}</p>}
      {!decision && !isImported(application) && amount > limit && (
        <Notice kind="warning" text={worded(amendmentWords.aboveRequest, { amount, limit }, lang)} />
      )}
      <dl class="facts">
        {decision && <Fact term={said.act}>{decision.act && actSaid(decision.act, lang)}</Fact>}
        <Fact term={fundingWords.day[lang]}>{formatPartialDate((decision ?? amendment).day, lang)}</Fact>
        <Fact term={said.reasons}>
          <PastedText lang={lang} text={amendment.reasons} name={`${said.reasons} (${title})`} />
        </Fact>
        {decision?.vote && (
          <Fact term={said.vote}>
            <p>
              {decision.vote.committee}, {formatPartialDate(decision.vote.day, lang)}
            </p>
            <p>{decision.vote.wording[lang]}</p>
          </Fact>
        )}
      </dl>
      <DataTable
        caption={`${w.changes} (${title})`}
        rows={[...changesOf(amendment, lang), ...privateChanges]}
        columns={[w.item, w.before, w.after].map((head, column) => ({
          head,
          cell: (row: readonly string[]) => <TypedText text={withCellsMarked(row[column] ?? '')} />,
        }))}
      />
      {contract && <ContractLink {...reading} contract={contract} />}
      {!decision && !reading.filePath && (
        <DocumentLinks
          visit={visit}
          path={`${applicationPath(application.id)}/avenants/projet`}
          name={title}
        />
      )}
      <Pieces {...reading} slot={amendment.terms.id} />
    </article>
  );
}
