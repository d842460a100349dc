import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { worded } from '#kit/http/objection.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { Pieces, type Reading } from '../applications/list.component.tsx';
import { DocumentLinks, openSteps, StepLinks } from '../applications/section.component.tsx';
import { PastedText } from '../core/pasted-text.component.tsx';
import type { Claim } from '../model/application.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import {
  insolvencyDeadlines,
  letterEnd,
  openRecovery,
  type RecoveryNow,
  recoveriesNow,
} from '../model/recovery.rules.ts';
import { claimFileName, noticeFileName } from './documents.messages.ts';
import { letterEndWords, recoveryStateNames, recoveryWords } from './messages.ts';

export const recoverySteps = [
  'notifyRecovery',
  'replyToRecovery',
  'claim',
  'abandonRecovery',
  'noteInsolvency',
] as const;

const tones = {
  notified: 'todo',
  replied: 'info',
  claimed: 'warning',
  repaid: 'success',
  written_off: 'error',
  abandoned: 'blank',
};

/** Never shown to the public. */
export function Recoveries(reading: Reading): VNode | null {
  const { application, reader, visit } = reading;
  const w = inLang(recoveryWords, visit.lang);
  const recoveries = recoveriesNow(application);
  const insolvency = reader === 'overseer' && insolvencyText(reading);
  const isEmpty = recoveries.length === 0 && !insolvency && openSteps(reading, recoverySteps).length === 0;
  if (reader === 'public' || isEmpty) return null;
  return (
    <section id="recouvrements" class="stack">
      <h2>{w.recoveries}</h2>
      {insolvency && (
        <Notice kind={application.insolvency?.declaredOn ? 'info' : 'warning'} text={insolvency} />
      )}
      {recoveries.length === 0 && <p class="muted">{w.none}</p>}
      <StepLinks
        {...reading}
        among={openRecovery(application) ? ['recover', ...recoverySteps] : recoverySteps}
      />
      {recoveries.toReversed().map((one) => (
        <RecoveryCard key={one.id} {...reading} recovery={one} heading="h3" />
      ))}
    </section>
  );
}

/** Says at the top of the page that a recovery is open, since its section is far below. */
export function RecoveryNotice({ application, reader, visit }: Reading): VNode | null {
  const { lang } = visit;
  const recovery = openRecovery(application);
  if (reader === 'public' || !recovery) return null;
  const text = recovery.claim
    ? worded(recoveryWords.owed, { amount: recovery.left, day: recovery.claim.dueOn }, lang)
    : worded(recoveryWords.considered, { amount: recovery.left, day: recovery.replyUntil }, lang);
  return (
    <Notice kind="warning" text={text}>
      <p>
        <a href={visit.href(`${applicationPath(application.id)}#recouvrements`)}>{recoveryWords.see[lang]}</a>
      </p>
    </Notice>
  );
}

function insolvencyText({ application, visit }: Reading): string | null {
  const day = application.insolvency?.declaredOn;
  if (day) return worded(recoveryWords.declared, { day }, visit.lang);
  const deadlines = insolvencyDeadlines(application);
  if (!deadlines) return null;
  return actionContextOf(visit).today <= deadlines.declareUntil
    ? worded(recoveryWords.declare, { day: deadlines.declareUntil }, visit.lang)
    : worded(recoveryWords.relief, { day: deadlines.reliefUntil }, visit.lang);
}

interface CardProps extends Reading {
  readonly recovery: RecoveryNow;
  readonly heading: 'h2' | 'h3';
}

export function RecoveryCard({ recovery, heading: Heading, ...reading }: CardProps): VNode {
  const { visit, application } = reading;
  const { lang } = visit;
  const w = inLang(recoveryWords, lang);
  const { claim, abandonment, state } = recovery;
  const folder = `${applicationPath(application.id)}/recouvrements`;
  const marked = (text: string, version?: Claim): string => {
    const end = letterEnd(recovery, version);
    return end ? worded(letterEndWords[end.how].name, { text, day: end.day }, lang) : text;
  };
  return (
    <article class="panel stack" data-gap="small">
      <div class="row" data-align="apart">
        <Heading>{worded(recoveryWords.numbered, { text: `${recovery.number}` }, lang)}</Heading>
        <span class="badge" data-tone={tones[state]}>
          {recoveryStateNames[state][lang]}
        </span>
      </div>
      {claim && reading.reader === 'applicant' && openRecovery(application)?.id === recovery.id && (
        <p class="no-print">
          <a class="button" href={visit.href(`${folder}/${claimFileName(recovery, claim)}.pdf`)}>
            {w.howToPay}
          </a>
        </p>
      )}
      <dl class="facts">
        <Fact term={w.notice}>
          {worded(recoveryWords.amountOn, { amount: recovery.cents, day: recovery.day }, lang)}
        </Fact>
        <TextFact lang={lang} term={w.grounds} text={recovery.grounds} />
        {recovery.calculation && !claim && (
          <TextFact lang={lang} term={w.calculation} text={recovery.calculation} />
        )}
        <Fact term={w.replyUntil}>{formatPartialDate(recovery.replyUntil, lang)}</Fact>
        {recovery.replies.map(({ id, said, day, isCopied }) => (
          <Fact key={id} term={worded(recoveryWords[isCopied ? 'copiedOn' : 'repliedOn'], { day }, lang)}>
            <TypedText text={said} />
            <Pieces {...reading} slot={id} />
          </Fact>
        ))}
        {claim && <ClaimFacts lang={lang} recovery={recovery} claim={claim} />}
        {!claim && recovery.received > 0n && (
          <Fact term={w.received}>{formatAmount(recovery.received, lang)}</Fact>
        )}
        {abandonment && (
          <TextFact
            lang={lang}
            term={worded(recoveryWords.abandonedOn, { day: abandonment.day }, lang)}
            text={abandonment.reasons}
          />
        )}
      </dl>
      <DocumentLinks visit={visit} path={`${folder}/${noticeFileName(recovery)}`} name={marked(w.notice)} />
      {recovery.claims.toReversed().map((one) => (
        <DocumentLinks
          key={one.version}
          visit={visit}
          path={`${folder}/${claimFileName(recovery, one)}`}
          name={marked(
            one === claim ? w.claimTitle : worded(recoveryWords.earlier, { text: `${one.version}` }, lang),
            one,
          )}
        />
      ))}
    </article>
  );
}

function TextFact({
  lang,
  term,
  text,
}: {
  readonly lang: Lang;
  readonly term: string;
  readonly text: string;
}): VNode {
  return (
    <Fact term={term}>
      <PastedText lang={lang} text={text} name={term} />
    </Fact>
  );
}

interface ClaimProps {
  readonly lang: Lang;
  readonly recovery: RecoveryNow;
  readonly claim: Claim;
}

function ClaimFacts({ lang, recovery, claim }: ClaimProps): VNode {
  const w = inLang(recoveryWords, lang);
  return (
    <>
      <Fact term={`${w.claim} ${claim.reference}`}>
        {worded(recoveryWords.amountOn, { amount: claim.cents, day: claim.day }, lang)}
      </Fact>
      <TextFact lang={lang} term={w.decisionGrounds} text={claim.grounds} />
      <TextFact lang={lang} term={w.calculation} text={claim.calculation} />
      <TextFact lang={lang} term={w.appeal} text={claim.appeal} />
      <Fact term={w.dueOn}>{formatPartialDate(claim.dueOn, lang)}</Fact>
      <Fact term={w.received}>{formatAmount(recovery.received, lang)}</Fact>
      {recovery.writtenOff > 0n && <Fact term={w.writtenOff}>{formatAmount(recovery.writtenOff, lang)}</Fact>}
      <Fact term={w.left}>{formatAmount(recovery.left, lang)}</Fact>
    </>
  );
}
