import type { ComponentChildren } from 'preact';
import { CorrectionLink } from '#evidence/parts.tsx';
import { targetText } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { mayInstruct } from '../../core/office.permissions.ts';
import type { Audit, Finding } from '../../examination/decisions/audit.queries.ts';
import { isOpenFinding } from '../../examination/decisions/audit.queries.ts';
import type { CopiedCommitment } from '../../model/audit-copy.rules.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import { StandingOf } from '../follow-up/commitment.component.tsx';
import type { Delivery } from '../follow-up/commitment-facts.rules.ts';
import { standingNames } from '../follow-up/messages.ts';
import { OutcomeSection } from '../project/outcome/component.tsx';
import { outcomeWords } from '../project/outcome/messages.ts';
import { type ComparedCommitment, compareCommitments } from './audit.rules.ts';
import { AuditFigures } from './figures.component.tsx';
import { figureWords } from './figures.messages.ts';
import { auditIndicators } from './figures.queries.ts';
import { compareFigures } from './figures.rules.ts';
import { auditWords } from './messages.ts';
import type { Citable } from './queries.ts';

type AuditComparisonProps = {
  readonly visit: Visit;
  readonly audit: Audit;
  readonly call: CallContent;
  readonly editPath?: string | undefined;
  /** Shown under the figures. */
  readonly children?: ComponentChildren;
};

/** Both frozen copies of an audit on one page, what changed between them, and where each side was read (JRY-23). */
export function AuditComparison({ visit, audit, call, editPath, children }: AuditComparisonProps) {
  const { lang } = visit;
  const w = inLang(auditWords, lang);
  const { before, after } = audit;
  return (
    <>
      <p>
        {before === null
          ? !after.baselines?.length && w.noBefore
          : `${w.before}${lang === 'fr' ? '\u00a0' : ''}: ${w.beforeDeposit(before.deposit ?? 0, formatDay(new Date(before.at), lang))}.`}
      </p>
      {after.plan && <OutcomeSection lang={lang} title={outcomeWords.title[lang]} outcome={after.plan} />}
      <section class="stack">
        <h2 id="chiffres">{w.figures}</h2>
        <AuditFigures
          visit={visit}
          editPath={editPath}
          rows={compareFigures(before, after, auditIndicators(call), audit.measures)}
        />
        {children}
      </section>
      <section>
        <h2 id="engagements">{w.commitments}</h2>
        <Commitments visit={visit} rows={compareCommitments(before, after)} />
      </section>
    </>
  );
}

function Commitments({ visit, rows }: { visit: Visit; rows: readonly ComparedCommitment[] }) {
  const w = inLang(auditWords, visit.lang);
  if (rows.length === 0) return <p>{w.noCommitment}</p>;
  return (
    <DataTable
      caption={w.commitments}
      hideCaption
      rows={rows}
      columns={[
        {
          head: w.commitment,
          cell: ({ before, after }) => {
            const wording = after?.wording ?? before?.wording;
            const english = visit.lang === 'en' ? wording?.en : null;
            return <span lang={english ? 'en' : 'fr'}>{english ?? wording?.fr}</span>;
          },
        },
        { head: w.before, cell: (row) => <CommitmentSide visit={visit} side={row.before} /> },
        { head: w.after, cell: (row) => <CommitmentSide visit={visit} side={row.after} /> },
        {
          head: w.change,
          text: true,
          cell: (row) => (
            <>
              <p>{commitmentChange(visit, row)}</p>
              {row.after !== null && <Facts visit={visit} side={row.after} />}
            </>
          ),
        },
      ]}
    />
  );
}

function commitmentChange({ lang }: Visit, { before, after, changed }: ComparedCommitment): string {
  const w = inLang(auditWords, lang);
  if (before === null) return w.isNew;
  if (after === null) return w.isGone;
  const texts = { amount: w.amountChanged, due: w.dueChanged, target: figureWords.targetChanged[lang] };
  const changes: string[] = changed.map((one) => texts[one]);
  if (after.standing && after.standing !== 'announced' && after.standing !== 'valued')
    changes.unshift(w.became(standingNames[after.standing][lang].toLowerCase()));
  return changes.join(', ') || w.same;
}

function CommitmentSide({ visit, side }: { visit: Visit; side: CopiedCommitment | null }) {
  const { lang } = visit;
  if (side === null) return <span class="muted">{auditWords.absent[lang]}</span>;
  const cents = side.amountCents === null ? null : BigInt(side.amountCents);
  const hasAmount = side.kind === 'cash' || side.kind === 'in_kind';
  return (
    <>
      {side.standing !== null && <StandingOf visit={visit} standing={side.standing} />}
      {side.target && <p>{targetText(side.target, lang)}</p>}
      {hasAmount && (
        <p>
          {auditWords.amountIs[lang]} {formatAmount(cents, lang)}
        </p>
      )}
      <p>
        {auditWords.dueIs[lang]}{' '}
        {side.due === null ? auditWords.dueUnknown[lang] : formatPartialDate(side.due, lang)}
      </p>
    </>
  );
}

/** What happened to it, each with where it is read. */
function Facts({ visit, side }: { visit: Visit; side: CopiedCommitment }) {
  return (
    <ul>
      {side.facts.map((fact) => (
        <li key={`${fact.at} ${fact.said}`}>
          {formatPartialDate(fact.at, visit.lang)}, <span lang="fr">{fact.said}</span>
          {fact.source !== null && (
            // A file is named with its print, which has no place to break.
            <small class={fact.source.name.includes('sha256:') ? 'hash' : undefined}>
              {' '}
              (
              {fact.source.url === null ? fact.source.name : <a href={fact.source.url}>{fact.source.name}</a>}
              )
            </small>
          )}
        </li>
      ))}
    </ul>
  );
}

interface AuditFindingsProps {
  readonly visit: Visit;
  readonly audit: Audit;
  readonly citable: Citable;
}

/** What the audit found, each citing a commitment and what shows it (J11.4). */
export function Findings({ visit, audit, citable: { commitments, deliveries } }: AuditFindingsProps) {
  const w = inLang(auditWords, visit.lang);
  if (audit.findings.length === 0) return <p>{w.findingsNone}</p>;
  return (
    <ol class="stack">
      {audit.findings.map((one) => {
        const about = commitments.find(({ id }) => id === one.commitmentId);
        return (
          <li key={one.id} class="panel">
            <h3 lang="fr">{about?.wording.fr}</h3>
            <p lang="fr">{one.said}</p>
            <p class="muted">
              <Evidence visit={visit} finding={one} deliveries={deliveries} />
            </p>
            {mayInstruct(visit.viewer) && isOpenFinding(audit, one) && (
              <p>
                <CorrectionLink
                  visit={visit}
                  path={`/instruction/${visit.params['slug']}/audit/constats/${one.id}`}
                  about={about?.wording.fr ?? one.said}
                />
              </p>
            )}
          </li>
        );
      })}
    </ol>
  );
}

function Evidence({
  visit,
  finding,
  deliveries,
}: {
  visit: Visit;
  finding: Finding;
  deliveries: readonly Delivery[];
}) {
  const w = inLang(auditWords, visit.lang);
  if (finding.url !== null)
    return (
      <span>
        {w.shownBy} <a href={finding.url}>{finding.url}</a>
      </span>
    );
  const delivery = deliveries.find((one) => one.id === finding.deliveryId);
  if (delivery === undefined) return <span>{w.nothingShown}</span>;
  const url = delivery.address?.url;
  return (
    <span>
      {w.shownBy} {deliverySaid(visit, delivery)}
      {url !== undefined && (
        <>
          {' '}
          (<a href={url}>{new URL(url).host}</a>)
        </>
      )}
      {delivery.piece !== null && ` (${delivery.piece.filename})`}
    </span>
  );
}

export function deliverySaid({ lang }: Visit, { outcome, happened, said }: Delivery): string {
  return `${standingNames[outcome][lang]}, ${formatPartialDate(happened, lang)}, « ${said} »`;
}
