import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { actorFieldNames } from '#register/actors/actors/fields.messages.ts';
import { contentText } from '#register/actors/actors/values.component.tsx';
import type { DecisionBatch } from '#register/actors/core/decision-batch.queries.ts';
import { decideProposals, undoDecisions } from '#register/actors/updates/proposals.actions.ts';
import { KnownText, SaidText } from '#register/actors/updates/proposals.component.tsx';
import {
  proposalKindWords,
  proposalRefusals,
  proposalWords,
} from '#register/actors/updates/proposals.messages.ts';
import { referenceStatus } from '#register/actors/updates/proposals.page.tsx';
import { besides, keptProposals } from '#register/actors/updates/proposals.queries.ts';
import { mayAccept, type Proposal } from '#register/actors/updates/proposals.rules.ts';
import { formatSiren } from '#sirene/public.ts';
import type { Decided, Done } from './actions.ts';
import { inboxWords } from './messages.ts';
import {
  type AcceptedValue,
  type Choice,
  type Origin,
  type ProposedValue,
  replacedSince,
  saveCorrected,
  unlessRepeated,
  valueForm,
} from './origin.page.ts';

interface Receipt {
  /** Null when the team only gave the closing date that Sirene lacks. */
  readonly batch: DecisionBatch | null;
  readonly shown: readonly AcceptedValue[];
}

function proposedValues({ kind, enters }: Proposal, lang: Lang): ProposedValue[] {
  const key = kind === 'ceased' ? 'active_until' : enters?.field;
  if (key === undefined || key === 'other_names') return [];
  return [
    { key, label: actorFieldNames[key][lang], text: enters ? contentText(key, enters.content, lang) : '' },
  ];
}

function showQuestion(lang: Lang): Question {
  const w = inLang(proposalWords, lang);
  return { kind: 'tick', name: 'show', value: 'chosen', label: w.show, hint: w.showHint, optional: true };
}

async function answer(
  visit: Visit,
  rows: readonly [Proposal, ...Proposal[]],
  given: 'accepted' | 'refused',
  choice: Choice,
): Done<Decided<Receipt>> {
  const [row] = rows;
  const givesDate = !mayAccept(row) && Boolean(choice.amended?.text('active_until'));
  const done = givesDate
    ? ok({ batch: null, entered: [] })
    : await decideProposals(visit.ctx, visit.viewer, {
        answer: given,
        keys: rows.map((one) => one.key),
        shown: choice.form.text('show') === 'chosen' ? 'chosen' : 'by rule',
        once: choice.once,
      });
  if (!done.ok) return done;
  const { batch, entered: accepted } = done.value;
  const saved = await saveCorrected(
    visit,
    { actorId: row.actorId, proposed: proposedValues(row, visit.lang), accepted },
    choice,
  );
  return saved.ok ? ok({ ...saved.value, receipt: { batch, shown: saved.value.shown } }) : saved;
}

export const sirene: Origin<Proposal, Receipt> = {
  id: 'sirene',
  refusals: proposalRefusals,
  count: async (ctx) => (await keptProposals(ctx)).proposals.filter((one) => one.state === 'open').length,
  rows: async (ctx) => (await keptProposals(ctx)).proposals,
  item: ({ actorId, kind, name, siren, edition, state }, lang) => ({
    id: `${actorId}.${kind}`,
    name,
    subject: proposalKindWords[kind].name[lang],
    kind: { value: kind, label: proposalKindWords[kind].name[lang] },
    siren,
    from: 'INSEE',
    day: edition.publishedOn,
    isAside: state === 'later',
  }),
  version: (row) => row.key,
  groupOf: (row) => `${row.kind} ${mayAccept(row)}`,
  status: referenceStatus,
  show: async (visit, row) => {
    const { ctx, lang, href } = visit;
    const w = inLang(proposalWords, lang);
    const { kind, enters, edition, siren } = row;
    const beside = (await besides(ctx, [row])).get(row.key);
    const label = (enters ? actorFieldNames[enters.field] : proposalKindWords[kind].name)[lang];
    return {
      slug: row.slug,
      effect: proposalKindWords[kind].why[lang],
      warnings: [
        kind === 'masked' && inboxWords.masked[lang],
        enters && beside !== undefined && w.beside(contentText(enters.field, beside, lang)),
      ],
      lines: [
        {
          label,
          held: <KnownText visit={visit} one={row} />,
          proposed: <SaidText visit={visit} one={row} />,
        },
      ],
      facts: [
        [inboxWords.source[lang], `${edition.title}, ${formatPartialDate(edition.publishedOn, lang)}`],
        [
          'SIREN',
          <a key="siren" href={href(`/repertoire/${siren}`)}>
            {formatSiren(siren)}
          </a>,
        ],
      ],
    };
  },
  amend: async ({ lang }, row) => {
    const { questions, values } = valueForm(proposedValues(row, lang));
    if (questions.length === 0) return null;
    return { questions: row.enters ? [...questions, showQuestion(lang)] : questions, values };
  },
  options: async ({ lang }, rows) => ({
    questions: rows.some((row) => row.enters) ? [showQuestion(lang)] : [],
    warnings: [rows.some((row) => row.kind === 'masked') && inboxWords.masked[lang]],
  }),
  accept: (visit, rows, choice) => answer(visit, rows, 'accepted', choice),
  refuse: (visit, rows, choice) => answer(visit, rows, 'refused', choice),
  undo: async (visit, { batch, shown }, once) => {
    if (batch === null) return ok({});
    const kept = await replacedSince(visit, shown);
    const done = unlessRepeated(await undoDecisions(visit.ctx, visit.viewer, batch, once));
    return done.ok ? ok({ kept }) : done;
  },
};
