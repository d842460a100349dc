import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { mayWithAny, type Viewer } from '#kit/context/viewer.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { mandateFor } from '../../model/approval-chain.rules.ts';
import type { DecisionWaits } from './decision-signing.rules.ts';
import { chainStepName } from './draft.page.tsx';
import { decisionWords } from './messages.ts';
import { signaturesBy } from './queries.ts';
import type { DecisionLine } from './record.queries.ts';

const sectionOfWait = { writer: null, signature: 'sign', telling: 'reply' } as const;

type Section = keyof typeof decisionWords.goTo.fr;

/** The id of the part of the page where this reader has something to do. */
function ownSection(viewer: Viewer, { waits, draft, appeals, candidature }: DecisionLine): Section | null {
  const hasSigned = draft?.state === 'in_approval' && signaturesBy(draft, viewer.personId).length > 0;
  if (waits && 'step' in waits && !hasSigned && mandateFor(waits.step, viewer))
    return sectionOfWait[waits.kind];
  if (!mayWithAny(viewer, officePermissions, 'decision.take')) return null;
  if (appeals.length > 0) return 'taken';
  return candidature.state === 'suspended' ? 'suspension' : null;
}

/** For the page's header: a link to the reader's own form, which may follow a long text. */
export function ownStepLink({ lang, viewer }: Visit, line: DecisionLine): VNode | null {
  const section = ownSection(viewer, line);
  return (
    section && (
      <a class="button" data-kind="secondary" href={`#${section}`}>
        {decisionWords.goTo[lang][section]}
      </a>
    )
  );
}

export function Awaited({ lang, waits }: { lang: Lang; waits: DecisionWaits }): VNode {
  return (
    <p>
      {decisionWords.waits[lang]}
      {lang === 'fr' ? '\u00a0: ' : ': '}
      {waitsSaid(waits, lang)}
    </p>
  );
}

function waitsSaid(waits: DecisionWaits, lang: Lang): string {
  const w = inLang(decisionWords, lang);
  if (waits.kind === 'candidate') return w.waitsCandidate(formatPartialDate(waits.lastDay, lang));
  if (waits.kind === 'report') return w.waitsReport;
  const who = chainStepName(waits.step, lang);
  return { writer: w.waitsWriter, signature: w.waitsSignature, telling: w.waitsTelling }[waits.kind](who);
}
