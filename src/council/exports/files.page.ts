import { civilDay } from '#kit/dates/instant.ts';
import { csvChunks } from '#kit/formats/csv-stream.ts';
import { download, json } from '#kit/http/answers.ts';
import { longJson } from '#kit/http/long-json.ts';
import { found } from '#kit/http/stop.ts';
import { streamOf } from '#kit/http/stream-of.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { deliberationBatches } from '../deliberations/queries.ts';
import { deliberationScdl } from '../deliberations/scdl/mapping.rules.ts';
import { scdlFields } from '../deliberations/scdl/row.rules.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import { journalOfSitting } from '../recount/queries.ts';
import { votesFile } from '../recount/votes-file.rules.ts';
import { findHeldSitting } from '../sittings/history.queries.ts';
import { listHeldSittings } from '../sittings/list.queries.ts';
import { aknDebate, aknSectionOf, aknSections } from './akoma-ntoso.rules.ts';
import {
  correctionsJson,
  deliberationExports,
  deliberationJson,
  type ExportLine,
  sittingExports,
} from './files.rules.ts';
import { ocdVoteEvent } from './open-civic-data.rules.ts';
import { popolo } from './popolo.rules.ts';
import { findAct, findSittingActs } from './queries.ts';

// One deliberation, or one sitting, in each standard. What a standard cannot say without inventing has no file: « introuvable ».

const aknType = 'application/akn+xml; charset=utf-8';

/** The slug before the suffix of the address: « repetition.akn.xml » is the sitting « repetition ». */
function slugOf(visit: Visit): string {
  return (visit.params['file'] ?? '').split('.')[0] ?? '';
}

async function actOf(visit: Visit) {
  return found(await findAct(visit.ctx, slugOf(visit), visit.site.publicUrl));
}

/** A sitting that opened, with its deliberations. */
async function sittingActsOf(visit: Visit) {
  const one = found(await findSittingActs(visit.ctx, slugOf(visit), visit.site.publicUrl));
  const opened = found(one.held.sitting.transitions.find((step) => step.event === 'open'));
  return { ...one, openedAt: opened.at };
}

/** GET /conseil/deliberations/:slug.popolo.json */
export const showActPopolo: Screen = async (visit) => {
  const { act, held } = await actOf(visit);
  return json(popolo([act], held));
};

/** GET /conseil/deliberations/:slug.ocd.json: one vote event. */
export const showActOcd: Screen = async (visit) => json(found(ocdVoteEvent((await actOf(visit)).act)));

/** GET /conseil/deliberations/:slug.akn.xml */
export const showActAkn: Screen = async (visit) => {
  const { act } = await actOf(visit);
  const text = aknDebate({
    body: act.body,
    slug: act.slug,
    title: act.title.fr,
    date: found(act.date),
    page: act.page,
    number: act.number,
    sections: [aknSectionOf(act)],
  });
  return download(text, `${act.slug}.akn.xml`, aknType);
};

/** GET /conseil/seances/:slug.popolo.json */
export const showSittingPopolo: Screen = async (visit) => {
  const { acts, held } = await sittingActsOf(visit);
  return json(popolo(acts, held));
};

/** GET /conseil/seances/:slug.ocd.json: the vote events of the sitting, in the order of its agenda. */
export const showSittingOcd: Screen = async (visit) => {
  const { acts } = await sittingActsOf(visit);
  return json(acts.map(ocdVoteEvent).filter((one) => one !== null));
};

/** GET /conseil/seances/:slug.akn.xml */
export const showSittingAkn: Screen = async (visit) => {
  const { acts, held, openedAt } = await sittingActsOf(visit);
  const { sitting } = held;
  const text = aknDebate({
    body: sitting.assembly,
    slug: sitting.slug,
    title: sitting.title.fr,
    date: civilDay(openedAt),
    page: `${visit.site.publicUrl}/conseil/seances/${sitting.slug}`,
    number: null,
    sections: aknSections(sitting, acts),
  });
  return download(text, `${sitting.slug}.akn.xml`, aknType);
};

/** GET /conseil/seances/:slug.votes.json: what anybody needs to count the votes again, with `totem verify --sitting`. */
export const showSittingVotes: Screen = async (visit) => {
  const { id, slug, corrections } = (await sittingActsOf(visit)).held.sitting;
  const { publicUrl } = visit.site;
  // The votes are those that were proclaimed and journalled; corrections stand beside them.
  const recorded = found(await findHeldSitting(visit.ctx, slug));
  return json({
    ...votesFile(recorded, await journalOfSitting(visit.ctx, id), publicUrl),
    ...(corrections && { corrections: correctionsJson(corrections, slug, publicUrl) }),
  });
};

/** GET /conseil/deliberations.csv: SCDL délibérations 2.1.5, the rows that can be; rehearsals are in a file of their own. */
export const showScdl: Screen = (visit) =>
  scdlFile(visit, 'deliberations.csv', (one) => one.standing !== 'rehearsal');

/** GET /conseil/deliberations-repetition.csv: the same for rehearsals, whose object says that they have no legal value. */
export const showRehearsalScdl: Screen = (visit) =>
  scdlFile(visit, 'deliberations-repetition.csv', (one) => one.standing === 'rehearsal');

/** GET /conseil/deliberations.json: every deliberation, exported or not, with what is not known and why no row. */
export const showDeliberationsJson: Screen = (visit) =>
  longJson(async (newRows) => {
    const deliberations = newRows();
    for await (const some of await deliberationBatches(visit.ctx))
      await deliberations.add(some.map((one) => deliberationJson(one, visit.site.publicUrl)));
    return {
      standard: 'https://gitlab.com/opendatafrance/scdl/deliberations/raw/v2.1.5/schema.json',
      marks: { S: 'read in the source', P: 'read in the press', I: 'inferred', '?': 'not established' },
      deliberations,
    };
  });

// `?blancs=abstentions` declares blank and null papers as abstentions: an option of whoever asks (SCDL has no column).
// Cells untouched and no byte-order mark: a validator reads them byte for byte.
async function scdlFile(visit: Visit, name: string, keep: (one: Deliberation) => boolean): Promise<Response> {
  const blanks = visit.url.searchParams.get('blancs') === 'abstentions' ? 'as_abstentions' : 'left_out';
  const batches = await deliberationBatches(visit.ctx);
  async function* lines(): AsyncGenerator<(string | number | null)[][]> {
    for await (const some of batches)
      yield some
        .filter(keep)
        .map((one) => deliberationScdl(one, visit.site.publicUrl, blanks).row)
        .filter((row) => row !== null)
        .map((row) => scdlFields.map((field) => row[field]));
  }
  const chunks = csvChunks(scdlFields, lines(), (cells) => cells, { bom: false, raw: true });
  return download(streamOf(chunks), name, 'text/csv; charset=utf-8');
}

/**
 * GET /conseil/formats.json: every file of every deliberation and sitting, standard by standard, and each reason why one
 * is missing. `totem export` follows its `files`.
 */
export const showExportsIndex: Screen = ({ ctx }) =>
  longJson(async (newRows) => {
    const [files, missing] = [newRows(), newRows()];
    const add = async (lines: readonly ExportLine[]): Promise<void> => {
      await files.add(
        lines
          .filter((line) => line.missing === null)
          .map(({ format, address }) => ({ address, file: fileOf(address), format })),
      );
      await missing.add(
        lines.flatMap(({ format, address, missing: reason }) =>
          reason === null ? [] : [{ address, format, reason }],
        ),
      );
    };
    for await (const some of await deliberationBatches(ctx)) await add(some.flatMap(deliberationExports));
    await add((await listHeldSittings(ctx)).flatMap(sittingExports));
    return { files, missing };
  });

/** « /conseil/seances/repetition.akn.xml » is written as « seances/repetition.akn.xml ». */
function fileOf(address: ExportLine['address']): string {
  return address.replace('/conseil/', '');
}
