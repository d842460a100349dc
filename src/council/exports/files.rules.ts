import type { Said } from '#kit/base/i18n.ts';
import { blockLinesOf, headerBlock, unknownOf } from '../deliberations/figures.rules.ts';
import { deliberationScdl, extractPath } from '../deliberations/scdl/mapping.rules.ts';
import { lineCells } from '../minutes/corrections.rules.ts';
import {
  countNames,
  type Deliberation,
  isWithoutVote,
  type NamedSource,
} from '../model/deliberation.rules.ts';
import type { Correction } from '../model/sitting.rules.ts';
import { correctionsPath } from '../sittings/corrections.rules.ts';
import type { ActRecord } from './record.rules.ts';

/** What a deliberation, or a sitting, is given as. */
export type ExportFormat = 'popolo' | 'ocd' | 'akn' | 'votes';

export const exportSuffix: Readonly<Record<ExportFormat, string>> = {
  popolo: '.popolo.json',
  ocd: '.ocd.json',
  akn: '.akn.xml',
  votes: '.votes.json',
};

export const exportNames: Readonly<Record<ExportFormat, Said>> = {
  popolo: { fr: 'Popolo (JSON)', en: 'Popolo (JSON)' },
  ocd: { fr: 'Open Civic Data, vote_event (JSON)', en: 'Open Civic Data, vote_event (JSON)' },
  akn: { fr: 'Akoma Ntoso 1.0 (XML)', en: 'Akoma Ntoso 1.0 (XML)' },
  votes: { fr: 'Données pour recompter les votes (JSON)', en: 'Data for recounting the votes (JSON)' },
};

export interface ExportLine {
  readonly format: ExportFormat;
  readonly address: string;
  /** Why there is no such file; null when there is one. */
  readonly missing: Said | null;
}

/** The files of one deliberation, or each reason why one is not: nothing is made up to fill a standard's field. */
export function deliberationExports(
  act: Pick<ActRecord, 'slug' | 'mode' | 'outcome' | 'date'>,
): readonly ExportLine[] {
  const line = (format: ExportFormat, missing: Said | null): ExportLine => ({
    format,
    address: `/conseil/deliberations/${act.slug}${exportSuffix[format]}`,
    missing,
  });
  return [
    line('popolo', null),
    line('ocd', isWithoutVote(act) ? noVote : null),
    line('akn', act.date === null ? noDate : null),
  ];
}

/** The files of one sitting; none before it opens, since nothing has happened. */
export function sittingExports(sitting: {
  readonly slug: string;
  readonly transitions: readonly { readonly event: string }[];
}): readonly ExportLine[] {
  const opened = sitting.transitions.some((one) => one.event === 'open');
  return (['popolo', 'ocd', 'akn', 'votes'] as const).map((format) => ({
    format,
    address: `/conseil/seances/${sitting.slug}${exportSuffix[format]}`,
    missing: opened ? null : notOpened,
  }));
}

const noVote: Said = {
  fr: 'la décision s’est prise sans vote, et ce standard ne décrit que des votes',
  en: 'it was decided without a vote, and this standard describes votes only',
};
const noDate: Said = {
  fr: 'le jour n’est pas connu, et ce standard en exige un',
  en: 'the day is not known, and this standard requires one',
};
const notOpened: Said = { fr: 'la séance n’a pas été ouverte', en: 'the meeting was not opened' };

/**
 * A deliberation as /conseil/deliberations.json gives it: null for what is not known, with a mark for each count. A count
 * that does not exist (no vote, or a nomination) has no mark either: it is neither unknown nor zero.
 */
export function deliberationJson(deliberation: Deliberation, publicUrl: string) {
  const { counts, minutes, bounds, matter, number, positions } = deliberation;
  const borne = blockLinesOf(deliberation);
  const scdl = deliberationScdl(deliberation, publicUrl);
  return {
    id: deliberation.id,
    page: `${publicUrl}/conseil/deliberations/${deliberation.slug}`,
    extract: publicUrl + extractPath(deliberation.slug),
    standing: deliberation.standing,
    assembly: { name: deliberation.assembly.name, siret: deliberation.assembly.siret },
    subject: deliberation.subject,
    number: number?.text ?? null,
    date: deliberation.date,
    dateBetween: bounds === null ? null : { after: bounds.after, before: bounds.before },
    dateMark: deliberation.dateMark,
    title: deliberation.title,
    object: deliberation.object,
    rapporteur: deliberation.rapporteur?.name ?? null,
    minutes: {
      presentation: minutes.presentation,
      total: minutes.total,
      precision: minutes.precision,
    },
    matter: matter === null ? null : { code: matter.code, name: matter.name.fr },
    mode: deliberation.mode,
    counts: Object.fromEntries(
      countNames.map((name) => [name, borne.includes(name) ? counts[name] : { value: null, mark: null }]),
    ),
    blankVotes: deliberation.others.blank,
    nullVotes: deliberation.others.null,
    notTakingPart: headerBlock(deliberation).notTakingPart.value,
    quorumRequired: headerBlock(deliberation).quorum.value,
    quorumFound: deliberation.quorum,
    outcome: deliberation.outcome,
    wording: deliberation.wording,
    groupPositions: positions.map(({ group, position, objection, mark, source, described }) => ({
      group,
      position,
      objection,
      mark,
      source,
      takenToBe:
        described === null
          ? null
          : { group: described.name, seats: described.seats, seatsAsOf: described.asOf, mark: 'I' },
    })),
    unknown: unknownOf(deliberation),
    note: deliberation.note,
    sources: deliberation.sources satisfies readonly NamedSource[],
    ...(deliberation.corrections && {
      corrections: correctionsJson(deliberation.corrections, deliberation.sitting?.slug ?? '', publicUrl),
    }),
    scdl: {
      row: scdl.row,
      refusals: scdl.refusals.map(
        ({ code, reason }) => ({ code, ...reason }) satisfies Said & { code: string },
      ),
      notes: scdl.notes.map(({ code, note }) => ({ code, ...note })),
    },
  };
}

/** Each correction with its reason and its values before and after, worded in French. */
export function correctionsJson(
  corrections: readonly Correction[],
  sittingSlug: string,
  publicUrl: string,
): object[] {
  return corrections.map(({ number, kind, at, reason, lines }) => ({
    number,
    kind,
    at,
    reason,
    page: `${publicUrl}${correctionsPath(sittingSlug)}#rectificatif-${number}`,
    changes: lines.map((line) => {
      const [entry, before, after] = lineCells(line, 'fr');
      return { item: line.rank, entry, before, after };
    }),
  }));
}
