import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { actorFieldNames } from '#register/actors/actors/fields.messages.ts';
import { kinds } from '#register/actors/core/vocabulary.rules.ts';
import {
  decideProposals,
  undoDecision,
  type Verdict,
  versionOf,
} from '#register/imports/discovery/decisions.actions.ts';
import {
  findingsPath,
  kindOf,
  type Proposal,
  sourceOfFinding,
} from '#register/imports/discovery/finding.rules.ts';
import { searchStatus } from '#register/imports/discovery/list.page.tsx';
import {
  describeProposal,
  discoveryWords,
  fileWords,
  kindWords,
  refusals,
  searchWords,
} from '#register/imports/discovery/messages.ts';
import { cachedProposals, countWaitingFindings, readDecision } from '#register/imports/discovery/queries.ts';
import { formatSiren } from '#sirene/public.ts';
import type { Decided, Done } from './actions.ts';
import { inboxWords } from './messages.ts';
import {
  type Choice,
  keptCells,
  type Origin,
  type ProposedValue,
  saveCorrected,
  unlessRepeated,
  valueForm,
} from './origin.page.ts';

function proposedValues({ finding }: Proposal, lang: Lang): ProposedValue[] {
  if (finding.kind !== 'closure') return [];
  return [
    {
      key: 'active_until',
      label: actorFieldNames.active_until[lang],
      text: formatPartialDate(finding.date, lang),
    },
  ];
}

function kindQuestion(lang: Lang): Question {
  const w = inLang(discoveryWords, lang);
  const choices = choicesOf(inLang(kinds, lang), ['sme', 'startup']);
  return { kind: 'radio', name: 'kind', label: w.newKind, hint: w.newKindHint, choices };
}

async function decide(
  visit: Visit,
  rows: readonly Proposal[],
  state: Verdict['state'],
  { form, amended, once }: Choice,
): Done<Decided<string>> {
  const reader = amended && 'name' in amended.values ? new FormReader(amended) : null;
  const name = reader ? reader.result(reader.text('name', 200)) : ok(undefined);
  if (!name.ok) return name;
  const done = await decideProposals(visit, {
    state,
    ids: new Set(rows.map((row) => row.id)),
    seen: versionOf(rows),
    kind: form.text('kind') === 'startup' ? 'startup' : 'sme',
    name: name.value,
    lang: visit.lang,
    once,
  });
  return done.ok ? ok({ receipt: done.value.id, leftIds: done.value.skippedIds }) : done;
}

/** Companies, accounts and legal notices found in open data. The receipt is the id of their own decision. */
export const findings: Origin<Proposal, string> = {
  id: 'donnees-ouvertes',
  refusals,
  count: countWaitingFindings,
  rows: cachedProposals,
  item: (row, lang) => ({
    id: row.id,
    name: row.name,
    subject: `${kindWords[kindOf(row.finding)][lang]} · ${describeProposal(row, lang)}`,
    kind: { value: kindOf(row.finding), label: kindWords[kindOf(row.finding)][lang] },
    siren: row.finding.siren,
    from: sourceOfFinding(row.finding, row.readOn).publisher,
    day: row.readOn,
    isAside: row.state === 'dismissed',
  }),
  version: (row) => versionOf([row]),
  groupOf: (row) => kindOf(row.finding),
  status: searchStatus,
  links: [
    { path: `${findingsPath}/reglages`, label: searchWords.title },
    { path: `${findingsPath}/import`, label: fileWords.open },
  ],
  show: async ({ lang }, row) => {
    const { finding, company } = row;
    const { url, title } = sourceOfFinding(finding, row.readOn);
    const end = company?.activeUntil && formatPartialDate(company.activeUntil, lang);
    const held = company ? end : inboxWords.notListed[lang];
    return {
      slug: company?.slug,
      effect: discoveryWords.decideLead[lang],
      lines: [{ label: kindWords[kindOf(finding)][lang], held, proposed: describeProposal(row, lang) }],
      facts: [
        [
          inboxWords.source[lang],
          <a key="source" href={url ?? undefined} rel="noreferrer">
            {title}
          </a>,
        ],
        ['SIREN', formatSiren(finding.siren)],
      ],
    };
  },
  amend: async ({ lang }, row) => {
    if (row.finding.kind === 'closure') return valueForm(proposedValues(row, lang));
    if (row.finding.kind !== 'company') return null;
    return {
      questions: [
        {
          kind: 'text',
          name: 'name',
          label: actorFieldNames.name[lang],
          autocomplete: 'off',
          maxlength: 200,
        },
        kindQuestion(lang),
      ],
      values: { name: row.name, kind: 'sme' },
    };
  },
  options: async ({ lang }, rows) =>
    rows.some((row) => row.finding.kind === 'company')
      ? { questions: [kindQuestion(lang)], values: { kind: 'sme' } }
      : {},
  accept: async (visit, rows, choice) => {
    const [row] = rows;
    const done = await decide(visit, rows, 'accepted', choice);
    if (!done.ok || !row.company) return done;
    const corrected = await saveCorrected(
      visit,
      { actorId: row.company.id, proposed: proposedValues(row, visit.lang), accepted: [] },
      choice,
    );
    return corrected.ok ? ok({ ...done.value, amendmentId: corrected.value.amendmentId }) : corrected;
  },
  refuse: (visit, rows, choice) => decide(visit, rows, 'dismissed', choice),
  undo: async (visit, id) => {
    const [decided] = await readDecision(visit.ctx, id);
    const done = unlessRepeated(await undoDecision(visit, id));
    return done.ok ? ok({ kept: await keptCells(visit, decided?.undo.changeId) }) : done;
  },
};
