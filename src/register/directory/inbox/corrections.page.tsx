import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { mayInvite } from '#people/public.ts';
import { contentText } from '#register/actors/actors/values.component.tsx';
import { addsUp } from '#register/actors/actors/values.rules.ts';
import { territoryUrl } from '#register/actors/core/territory.page.ts';
import { websiteStanding } from '#register/actors/core/website.rules.ts';
import { actorFields } from '#register/actors/fields/queries.ts';
import { isDenial } from '#register/actors/model/actor-fields.rules.ts';
import { publishingWords } from '#register/actors/publishing/messages.ts';
import { claimantWords } from '#register/actors/updates/claimants.messages.ts';
import { claimantsPath } from '#register/actors/updates/claimants.page.tsx';
import { correctedFieldNames } from '#register/actors/updates/claims.messages.ts';
import { answerCorrection, undoCorrection } from '#register/actors/updates/corrections.actions.ts';
import { correctionKindWords, correctionWords } from '#register/actors/updates/corrections.messages.ts';
import {
  answerName,
  type CorrectionFound,
  changeAnswered,
  findCorrection,
  type WaitingCorrection,
  waitingCorrectionCount,
  waitingCorrections,
} from '#register/actors/updates/corrections.queries.ts';
import { type AskedChange, looksLikePerson, valueField } from '#register/actors/updates/corrections.rules.ts';
import { outdatedChanges } from '#register/actors/updates/outdated.queries.ts';
import type { TypedCell } from '#register/team-table/table/grid.rules.ts';
import type { Decided, Done } from './actions.ts';
import { inboxRefusals, inboxWords } from './messages.ts';
import {
  type AcceptedValue,
  type Choice,
  correctedCells,
  type Origin,
  type ProposedValue,
  replacedSince,
  saveCorrected,
  unlessRepeated,
  valueForm,
} from './origin.page.ts';
import { reopenCorrection } from './reopen.actions.ts';

interface Receipt {
  readonly id: string;
  readonly shown: readonly AcceptedValue[];
}

function isRemoval({ after }: AskedChange): boolean {
  return typeof after !== 'string' && isDenial(after);
}

/** The values that can be typed again: not a removal, a position or one of several. */
function proposedValues(changes: readonly AskedChange[], lang: Lang): ProposedValue[] {
  return changes
    .filter(
      (one) =>
        !isRemoval(one) && !addsUp(valueField(one.field)) && !['position', 'links'].includes(one.field),
    )
    .map(({ field, after }) => ({
      key: field,
      label: correctedFieldNames[field][lang],
      text: contentText(valueField(field), after, lang),
    }));
}

function warningsOf(change: AskedChange, lang: Lang): (string | false)[] {
  const w = inLang(correctionWords, lang);
  const { field, after } = change;
  const isName = (field === 'name' || field === 'other_names') && typeof after === 'string';
  return [
    isName && looksLikePerson(after) && inboxWords.done[lang](after, w.looksLikePerson),
    isRemoval(change) &&
      inboxWords.done[lang](
        correctedFieldNames[field][lang],
        (addsUp(valueField(field)) ? w.denialOfOne : w.denialAsked).slice(0, -1),
      ),
    isRemoval(change) && field === 'siren' && w.denialOfSiren,
  ];
}

function acceptedValues(asked: CorrectionFound): AcceptedValue[] {
  return asked.answers.flatMap(({ valueId, ...of }) => {
    const field = changeAnswered(asked, of)?.field;
    return valueId && field && field !== 'links'
      ? [{ actorId: asked.actorId, name: asked.name, field, valueId }]
      : [];
  });
}

/** The corrected values as they will be saved. One that cannot be read is refused later, and no mail leaves. */
async function keptTexts(
  visit: Visit,
  cells: readonly TypedCell[],
  lang: Lang,
): Promise<Map<string, string>> {
  const fields = cells.length > 0 ? await actorFields(visit.ctx) : [];
  return new Map(
    cells.map(({ column, text }) => {
      const field = fields.find(({ key }) => key === column);
      const read = field?.parse(text, visit.lang);
      return [column, field && read?.ok ? field.show(read.value, lang) : text];
    }),
  );
}

async function answer(
  visit: Visit,
  { id, actorId, lang, fields }: WaitingCorrection,
  isTaken: (field: string) => boolean,
  choice: Choice,
): Done<Decided<Receipt>> {
  const { amended, reason, once } = choice;
  const proposed = proposedValues(
    fields.filter((one) => isTaken(answerName(one))),
    visit.lang,
  );
  const done = await answerCorrection(visit.ctx, visit.viewer, {
    id,
    answerOf: (field) => (isTaken(field) ? 'accepted' : 'refused'),
    reasonOf: (field) => (isTaken(field) ? '' : reason || inboxWords.noReason[lang]),
    amended: await keptTexts(visit, correctedCells(proposed, amended), lang),
    replacesNewer: amended !== null,
    shown: amended === null || amended.text('show') === 'chosen' ? 'chosen' : 'by rule',
    profileHref: (slug) => `${territoryUrl(visit)}/acteurs/${slug}`,
    once,
  });
  if (!done.ok) return done;
  const accepted = acceptedValues(found(await findCorrection(visit.ctx, id)));
  const saved = await saveCorrected(visit, { actorId, proposed, accepted }, choice);
  return saved.ok ? ok({ ...saved.value, receipt: { id, shown: saved.value.shown } }) : saved;
}

async function newerWarning(
  { ctx, lang }: Visit,
  rows: readonly WaitingCorrection[],
): Promise<string | false> {
  const outdated = await outdatedChanges(ctx.db, rows);
  const names = rows.flatMap(({ name, fields }) => {
    const labels = fields
      .filter((one) => outdated.has(one))
      .map((one) => correctedFieldNames[one.field][lang]);
    return labels.length > 0 ? `${name} (${labels.join(', ')})` : [];
  });
  return names.length > 0 && publishingWords.newerFields[lang](names.join(', '));
}

const { ANSWERED_SINCE, STANDS_FOR_OTHERS, TEXT_TOO_LONG } = correctionWords;

export const corrections: Origin<WaitingCorrection, Receipt> = {
  id: 'corrections',
  mails: true,
  refusals: { ...inboxRefusals, ANSWERED_SINCE, STANDS_FOR_OTHERS, TEXT_TOO_LONG },
  count: waitingCorrectionCount,
  rows: waitingCorrections,
  item: ({ id, name, kind, fields, at, proof }, lang) => ({
    id,
    name,
    subject:
      [...new Set(fields.map((one) => correctedFieldNames[one.field][lang]))].join(', ') ||
      correctionKindWords[kind][lang],
    from: inboxWords[proof === 'account' ? 'companyAccount' : 'personalLink'][lang],
    day: civilDay(at),
  }),
  version: (row) => row.id,
  links: [{ path: claimantsPath, label: claimantWords.title }],
  show: async (visit, asked) => {
    const { lang } = visit;
    const w = inLang(correctionWords, lang);
    const { email, proof, website, askedFor, fields } = asked;
    const isHidden = email !== null && !(await mayInvite(visit, email.toLowerCase()));
    const isUnchecked = website !== null && websiteStanding(website) === 'unchecked';
    return {
      slug: asked.listed === 'listed' ? asked.slug : undefined,
      effect: asked.kind === 'corrects' ? undefined : w[asked.kind],
      warnings: [
        proof === 'none' ? w.proofNone : proof === 'own_domain' && isUnchecked && w.proofUnchecked,
        askedFor && w.askedFor(askedFor),
        await newerWarning(visit, [asked]),
        ...fields.flatMap((one) => warningsOf(one, lang)),
      ],
      heads: [w.before, w.after],
      lines: fields.map(({ field, before, after }) => ({
        label: correctedFieldNames[field][lang],
        held: before && contentText(valueField(field), before, lang),
        proposed: contentText(valueField(field), after, lang),
      })),
      facts: [
        [w.from, isHidden ? w.hiddenInDemo : (email ?? w.erased)],
        [w.proof, proof === 'account' ? w.proofAccount : proof === 'own_domain' && w.proofOwn],
        [w.reason, asked.reason],
      ],
    };
  },
  options: async (visit, rows) => ({ warnings: [await newerWarning(visit, rows)] }),
  amend: async ({ ctx, lang }, asked) => {
    const { fields } = asked;
    if (fields.length === 0) return null;
    const outdated = await outdatedChanges(ctx.db, [asked]);
    const { questions, values } = valueForm(proposedValues(fields, lang));
    const choices = fields.map((one) => ({
      value: answerName(one),
      label: `${correctedFieldNames[one.field][lang]} · ${contentText(valueField(one.field), one.after, lang).slice(0, 80)}`,
    }));
    return {
      questions: [
        { kind: 'ticks', name: 'take', label: inboxWords.take[lang], choices },
        ...questions,
        { kind: 'tick', name: 'show', value: 'chosen', label: correctionWords.show[lang], optional: true },
      ],
      values: { ...values, show: 'chosen', take: fields.filter((one) => !outdated.has(one)).map(answerName) },
    };
  },
  accept: async (visit, [row], choice) => {
    const ticked = choice.amended && row.fields.length > 0 ? new Set(choice.amended.all('take')) : null;
    const taken = row.fields.filter((one) => ticked?.has(answerName(one)));
    if (ticked && taken.length === 0) return refuse({ field: 'take', code: 'NOTHING_TAKEN' });
    return answer(visit, row, (field) => ticked?.has(field) ?? true, choice);
  },
  refuse: (visit, [row], choice) => answer(visit, row, () => false, choice),
  undo: async (visit, { id, shown }, once) => {
    const { ctx, viewer } = visit;
    const asked = found(await findCorrection(ctx, id));
    const kept = await replacedSince(visit, shown);
    if (asked.answers.some((one) => one.answer === 'accepted')) {
      const done = unlessRepeated(await undoCorrection(ctx, viewer, { id, once }));
      if (!done.ok) return done;
    }
    const copy = await reopenCorrection(ctx, asked);
    return copy.ok ? ok({ kept, id: copy.value }) : copy;
  },
};
