// Differences from a release that break no promise, each with its reason.

interface Change {
  readonly releases: readonly string[];
  /** Matches what the replay reports. */
  readonly report: RegExp;
  readonly reason: string;
}

const changes: readonly Change[] = [
  {
    releases: ['2431bf4', 'bd009a60'],
    report:
      /\/(soutien-digital-grenoble-2014|repetition-point-1)\/extrait\.pdf answers 200 with other bytes$/,
    reason:
      'Neither extract was published: one is an account of 2014, and the other says that it is not published yet.',
  },
  {
    releases: ['2431bf4', 'bd009a60'],
    report: /\/dossier\/questions\/:key act=(next|save): journals {2}without answer\.saved$/,
    reason:
      'Saving a question left blank, unchanged, erased its reason. It now keeps it, so nothing is written.',
  },
  {
    releases: ['27228120'],
    report: /^\/en\/.*\/recouvrements\/.* answers 200 with other bytes$/,
    reason: 'A recovery letter is in the language in which it was sent, no longer in the reader’s.',
  },
  {
    releases: ['27228120'],
    report: /: journals application\.examined without award\.followed_up$/,
    reason: 'Release b8768ae6 gave the steps of a recovery this event, and an entry has only one.',
  },
  {
    releases: ['27228120', 'b8768ae6'],
    report: /\/territoire\/acteurs\.csv has \w+ 2023 in the place of (Chiffre d’affaires|Turnover) 2025$/,
    reason: 'Release d53429cc inserted columns there. Its own recording now fixes their order.',
  },
  {
    releases: ['27228120'],
    report:
      /\/(demandes|reponses)\.csv has .+ in the place of (Type d’acteur|Modifications de la fiche|Profile changes)$/,
    reason: 'A later release reworded this heading, and the earlier one is repeated further on.',
  },
  {
    releases: ['b8768ae6', 'd53429cc'],
    report: /\/textes\/:id: overwrites share,/,
    reason:
      'Releases 0.6 to 0.9 stop sharing a text by the same post. The text then becomes private, and none is disclosed.',
  },
  {
    releases: ['2431bf4'],
    report: /\/proposition: overwrites (tranche-\d+-basis|yearlyReportOn),/,
    reason: 'Each proposal is a new record that states all its terms. The earlier one stays as it was.',
  },
];

export function isAllowedChange(release: string, report: string): boolean {
  return changes.some((one) => one.releases.includes(release) && one.report.test(report));
}
