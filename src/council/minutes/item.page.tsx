import type { VNode } from 'preact';
import { z } from 'zod';
import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { readFields } from '../core/form.rules.ts';
import type { ItemNow, SittingNow } from '../model/sitting.rules.ts';
import { addressOf, rankOf, sittingCrumbs } from '../sittings/request.page.ts';
import { saveItemRecord } from './draft.actions.ts';
import { recordRefusals, recordWords } from './messages.ts';
import type { ItemWritten } from './minutes.rules.ts';
import { findMinutes } from './queries.ts';
import { keptSittingOf } from './request.page.ts';

export interface MyRecord {
  readonly report: string;
  readonly summary: string;
}

/** The typed text and the saved one, and three choices: keep either, or merge them. */
function RecordConflict({ visit, shown }: { visit: Visit; shown: Shown }): VNode {
  const w = inLang(recordWords, visit.lang);
  const { texts: mine, saved } = shown;
  const both = (field: keyof MyRecord): string =>
    [...new Set([mine[field], saved?.[field] ?? ''])].filter((text) => text !== '').join('\n\n');
  const merged = { ...shown, texts: { report: both('report'), summary: both('summary') } };
  return (
    <section class="conflict" aria-labelledby="conflict">
      <h2 id="conflict">{w.conflict}</h2>
      <div class="conflict-versions">
        <article class="conflict-version" data-whose="mine">
          <h3>{w.mine}</h3>
          <recordForm.Form visit={visit} thing={shown} button={w.keepMine} />
        </article>
        <article class="conflict-version" data-whose="theirs">
          <h3>{w.theirs}</h3>
          <Texts visit={visit} texts={saved ?? blank} />
          <p>
            <a class="button" data-kind="secondary" href={visit.href(pathOf(shown))}>
              {w.keepTheirs}
            </a>
          </p>
        </article>
      </div>
      <recordForm.Form
        visit={visit}
        thing={merged}
        intro={<h3>{w.merged}</h3>}
        button={{ label: w.keepMerged, kind: 'secondary' }}
      />
    </section>
  );
}

function Texts({ visit, texts }: { visit: Visit; texts: MyRecord }) {
  const w = inLang(recordWords, visit.lang);
  return (
    <>
      {[
        { label: w.report, text: texts.report },
        { label: w.summary, text: texts.summary },
      ].map(({ label, text }) => (
        <div key={label}>
          <h4>{label}</h4>
          {text.trim() === '' ? <p class="muted">{w.nothing}</p> : <TypedText text={text} />}
        </div>
      ))}
    </>
  );
}

const schema = z.object({
  report: z.string().max(2000, 'TOO_LONG').default(''),
  summary: z.string().max(100_000, 'TOO_LONG').default(''),
  version: z.coerce.number().int().min(0),
});

const blank: MyRecord = { report: '', summary: '' };

interface Shown {
  readonly sitting: SittingNow;
  readonly item: ItemNow;
  readonly adopted: boolean;
  readonly saved: ItemWritten | null;
  /** What the form holds. */
  readonly texts: MyRecord;
  /** The form that was sent had shown another version. */
  readonly stale: boolean;
}

async function load(visit: Visit): Promise<Shown> {
  const sitting = await keptSittingOf(visit, 'minutes.write');
  const { record, life } = await findMinutes(visit.ctx, sitting);
  const item = found(record.sitting.items.find((one) => one.rank === rankOf(visit)));
  const saved = record.written.get(item.id) ?? null;
  const posted = visit.request.method === 'POST' ? await visit.form() : null;
  const texts = posted
    ? { report: posted.text('report'), summary: posted.text('summary') }
    : (saved ?? blank);
  const stale = posted !== null && Number(posted.text('version')) !== (saved?.version ?? 0);
  return { sitting, item, adopted: life.adoption !== null, saved, texts, stale };
}

function pathOf({ sitting, item }: Shown): string {
  return addressOf(sitting, `/proces-verbal/points/${item.rank}`);
}

const refusals = {
  MINUTES_ADOPTED: recordRefusals.MINUTES_ADOPTED,
  STALE: recordWords.conflictLead,
  TOO_LONG: recordWords.tooLong,
};

const recordForm = declareForm({
  load,
  form: ({ lang }, shown) => {
    const w = inLang(recordWords, lang);
    return {
      path: pathOf(shown),
      hidden: { version: String(shown.saved?.version ?? 0) },
      values: { report: shown.texts.report, summary: shown.texts.summary },
      questions: [
        { kind: 'long', name: 'report', label: w.report, hint: w.reportHint },
        { kind: 'long', name: 'summary', label: w.summary, hint: w.summaryHint, lines: 14 },
      ],
      button: w.save,
    };
  },
  act: async ({ ctx, viewer }, { sitting, item, texts }, { form }) => {
    const read = readFields(form, schema, refusals);
    if (!read.ok) return read;
    return await saveItemRecord(ctx, viewer, {
      slug: sitting.slug,
      rank: item.rank,
      ...texts,
      version: read.value.version,
    });
  },
  refusals,
  back: (_visit, { sitting }) => addressOf(sitting, '/proces-verbal'),
});

/** POST: keeps it as one more version, or shows both texts when a colleague wrote meanwhile. */
export const postItemRecord: Screen = recordForm.postOn(showItemRecord);

/** GET /conseil/seances/:slug/proces-verbal/points/:rank: what the secretary writes of one item. */
export async function showItemRecord(visit: Visit): Promise<Response> {
  const { lang } = visit;
  const w = inLang(recordWords, lang);
  const shown = await load(visit);
  const { sitting, item, saved, adopted } = shown;
  return page(visit, {
    title: w.itemTitle(item.rank),
    heading: {
      kicker: w.itemTitle(item.rank),
      text: item.title[lang],
      lead: saved && w.savedVersion(saved.version, formatInstant(saved.editedAt, lang)),
    },
    crumbs: sittingCrumbs(visit, sitting, [
      { path: addressOf(sitting, '/proces-verbal'), label: w.draftMinutes },
    ]),
    notice: adopted && { kind: 'info', text: w.closedToWriting },
    body:
      !adopted &&
      (shown.stale ? (
        <RecordConflict visit={visit} shown={shown} />
      ) : (
        <recordForm.Form visit={visit} thing={shown} />
      )),
  });
}
