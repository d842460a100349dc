// The territory of each imported label, and what the list says of the others.

import { saysNothing } from '#kit/base/unknown-words.ts';
import { questionName, type ValueOption } from '#kit/imports/questions.ts';
import type { ImportFile, ImportPlan } from '#kit/imports/spec.ts';
import { matchesOf, type ProposedTerritory } from '../../candidature/territories/names.rules.ts';
import { proposedSuccession } from '../../candidature/territories/proposals.rules.ts';
import type { Territories, TerritoryLabel } from '../../candidature/territories/rules.ts';
import { rowFaults } from './import.messages.ts';
import type { ImportContext, PlannedLabel, PlannedLink } from './import.rules.ts';
import { askTerritories, proposalText } from './territories.component.ts';
import { territoryLinkWords } from './territories.messages.ts';

interface ListedTerritory {
  readonly territory: ProposedTerritory;
  readonly labels: readonly TerritoryLabel[];
  readonly added: readonly PlannedLabel[];
}

const keyOf = (territory: ProposedTerritory | undefined): string => territory?.id ?? territory?.name ?? '';

const yesOrNo: readonly ValueOption[] = [
  { value: 'yes', label: { fr: 'Oui', en: 'Yes' } },
  { value: 'no', label: { fr: 'Non', en: 'No' } },
];

/** A territory without a label, whose name is the title of another's, was made for that one's figures. By line. */
function askMerges(
  labels: readonly PlannedLabel[],
  { all }: Territories,
  { ask }: ImportFile,
): [number, PlannedLink][] {
  const holders = new Set(labels.map((one) => one.territory?.id));
  const free = new Set(all.filter((one) => one.labels.length === 0 && !holders.has(one.id)));
  return labels.flatMap(({ line, title, territory: other }): [number, PlannedLink][] => {
    const [same] = matchesOf([...free], title).same;
    if (!same || !other) return [];
    free.delete(same);
    const { fr, en } = territoryLinkWords.isSame;
    const answer = ask({
      name: questionName('same', same.id, keyOf(other)),
      label: { fr: fr(same.name, other.name), en: en(same.name, other.name) },
      options: yesOrNo,
      suggested: 'yes',
    });
    return answer === 'yes'
      ? [[line, { kind: 'same', territory: { id: same.id, name: same.name }, other, since: null }]]
      : [];
  });
}

function withAdded(labels: readonly PlannedLabel[], { all }: Territories): ListedTerritory[] {
  const byTerritory = Map.groupBy(labels, (one) => keyOf(one.territory));
  const listed = ({ id, name }: ProposedTerritory, recorded: readonly TerritoryLabel[]): ListedTerritory => {
    const added = byTerritory.get(id ?? name) ?? [];
    return {
      territory: { id, name },
      added,
      labels: [...recorded, ...added.map((one) => ({ ...one, since: one.date }))],
    };
  };
  return [
    ...all.map((one) => listed(one, one.labels)),
    ...[...byTerritory.values()].flatMap(([first]) =>
      first?.territory?.id === null ? listed(first.territory, []) : [],
    ),
  ];
}

/** By line. */
function askSuccessions(
  labels: readonly PlannedLabel[],
  territories: Territories,
  { ask }: ImportFile,
): [number, PlannedLink][] {
  const all = withAdded(labels, territories);
  return all.flatMap((one): [number, PlannedLink][] => {
    const { territory } = one;
    const proposed = proposedSuccession(one, all);
    const known = territories.byId.get(territory.id);
    const settled = [...(known?.unrelated ?? []), ...(known?.successors ?? []).map(({ id }) => id)];
    const successors = (proposed?.successors ?? []).filter(
      (next) => !settled.includes(keyOf(next.territory)),
    );
    const [label] = [...successors, one].flatMap(({ added }) => added);
    if (!proposed || !label || successors.length === 0) return [];
    const names = successors
      .map((next) => next.territory.name)
      .sort()
      .join(', ');
    const { fr, en } = territoryLinkWords.isSucceeded;
    const answer = ask({
      name: questionName('successors', keyOf(territory), names),
      label: { fr: fr(territory.name, names), en: en(territory.name, names) },
      hint: territoryLinkWords.succeededHint,
      options: [...yesOrNo, { value: 'later', label: territoryLinkWords.later }],
      suggested: proposed.isLikely ? 'yes' : 'later',
    });
    if (answer === 'later') return [];
    const link =
      answer === 'yes'
        ? ({ kind: 'successor', since: proposed.since } as const)
        : ({ kind: 'unrelated', since: null } as const);
    return successors.map((next) => [label.line, { ...link, territory, other: next.territory }]);
  });
}

/** Proposes a territory for each new label. A member of its team may not record its label. */
export function withTerritories(
  plan: ImportPlan<PlannedLabel>,
  file: ImportFile,
  context: ImportContext,
  territories: Territories,
): ImportPlan<PlannedLabel> {
  const territoryOf = askTerritories(territories.all, file);
  const named = new Map(file.rows.map((row) => [row.line, row.cell('territory').slice(0, 150)]));
  const placed = plan.items.map((label): PlannedLabel => {
    const [cell, known] = [named.get(label.line) ?? '', territories.byId.get(label.territoryId)];
    const territory = territoryOf(saysNothing(cell) ? label.title : cell, known);
    return { ...label, territory, territoryId: territory.id === known?.id ? label.territoryId : null };
  });
  const ownIds = new Set(context.ownTerritories.map((id) => territories.byId.get(id)?.id));
  const isOwn = ({ territory }: PlannedLabel): boolean => ownIds.has(territory?.id ?? '');
  const labels = placed.filter((one) => !isOwn(one));
  const links = Map.groupBy(
    [...askMerges(labels, territories, file), ...askSuccessions(labels, territories, file)],
    ([line]) => line,
  );
  const byLine = new Map(placed.map((one) => [one.line, one]));
  return {
    ...plan,
    items: labels.map((one) => ({ ...one, links: links.get(one.line)?.map(([, link]) => link) })),
    rows: plan.rows.map((row) => {
      const label = byLine.get(row.line);
      if (!label?.territory) return row;
      if (isOwn(label)) return { ...row, outcome: 'skipped', detail: rowFaults.OWN_TERRITORY[file.lang] };
      return { ...row, detail: `${row.detail} ${proposalText(label.territory, file.lang)}` };
    }),
  };
}
