import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { worded } from '#kit/http/objection.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import type { Reading } from '../applications/list.component.tsx';
import { type Application, isImported } from '../model/application.rules.ts';
import { isComplete, partyFields, representedBy, type Side, unknownParty } from '../model/parties.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { isApplicant, mayQuestion, withAnyMandate } from '../model/rights.rules.ts';
import { missingWords, partyHints, partyWords } from './parties.messages.ts';
import { lastAgreement, missingSides } from './parties.queries.ts';
import { incompleteSides, isUnsigned, partyKey, takesParties } from './parties.rules.ts';

/** The fields that `readParties` reads for one party. */
export function partyGroup(side: Side, lang: Lang, optional: boolean): Question {
  const w = inLang(partyWords, lang);
  const { address, representative, capacity } = partyFields(side);
  return {
    kind: 'group',
    name: `${side}Details`,
    label: w[side],
    questions: [
      { kind: 'text', name: address, label: w.address, optional },
      { kind: 'text', name: representative, label: w.representative, optional },
      { kind: 'text', name: capacity, label: w.capacity, hint: w.capacityHint, optional },
    ],
  };
}

/** For a decision on these applications: asks for each party that they all share, folded once it is known. */
export function partyQuestions(applications: readonly Application[], lang: Lang): Question[] {
  const [first] = applications;
  if (!first) return [];
  const hasOneFunder = applications.every((one) => partyKey(one, 'funder') === partyKey(first, 'funder'));
  const asked: Side[] =
    applications.length === 1 ? ['funder', 'beneficiary'] : hasOneFunder ? ['funder'] : [];
  return asked.map((side) => {
    const known = first.known?.parties[side] ?? unknownParty;
    const text = [known.address, representedBy(known)].filter(Boolean).join(' – ');
    const hint = text ? worded(partyWords.known, { text }, lang) : partyHints[side][lang];
    return { ...partyGroup(side, lang, true), hint, folded: isComplete(known) };
  });
}

/** For those who may complete the agreement before it is signed: what it lacks, and the link to the form. */
export async function partiesParts({
  visit,
  application,
  reader,
}: Reading): Promise<Record<'notice' | 'card' | 'link', VNode | null>> {
  const { lang } = visit;
  const mayEdit = withAnyMandate(
    actionContextOf(visit),
    (one) => isApplicant(one, application) || mayQuestion(one, application),
  );
  const isOpen = mayEdit && !isImported(application) && isUnsigned(application);
  const agreement = isOpen ? await lastAgreement(visit.ctx, application.id) : null;
  if (!agreement || !takesParties(application, agreement)) return { notice: null, card: null, link: null };
  const link = (
    <p class="no-print">
      <a href={visit.href(`${applicationPath(application.id)}/parties`)}>{partyWords.title[lang]}</a>
    </p>
  );
  const missing = incompleteSides(agreement.content);
  const text = missing.map((side) => missingWords[side][lang]).join(' ');
  const w = inLang(partyWords, lang);
  const forManager = missing.length > 1 ? w.bothMissing : text;
  const asked = reader === 'applicant' ? missing.includes('beneficiary') && w.yoursMissing : forManager;
  return {
    link: asked ? null : link,
    notice: text ? (
      <Notice kind="warning" text={text}>
        {link}
      </Notice>
    ) : null,
    card: asked ? (
      <Card title={w.toComplete}>
        <p>{asked}</p>
        {link}
      </Card>
    ) : null,
  };
}

/** For the manager who checks a signed copy: what the agreement that was signed lacks. */
export async function incompleteAgreementNotice({ visit, application }: Reading): Promise<VNode | null> {
  const missing = (await missingSides(visit.ctx, application.id)).map(
    (side) => missingWords[side][visit.lang],
  );
  if (missing.length === 0) return null;
  return <Notice kind="warning" text={[...missing, partyWords.rejectToComplete[visit.lang]].join(' ')} />;
}
