import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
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

const recordForm = fieldForm({
  load,
  fields: {
    report: ask.long(recordWords.report, { hint: recordWords.reportHint, max: 2000 }).ifBlank(''),
    summary: ask
      .long(recordWords.summary, { hint: recordWords.summaryHint, lines: 14, max: 100_000 })
      .ifBlank(''),
    version: ask.version(),
  },
  form: ({ lang }, shown) => ({
    path: pathOf(shown),
    hidden: { version: String(shown.saved?.version ?? 0) },
    values: shown.texts,
    button: recordWords.save[lang],
  }),
  act: ({ ctx, viewer }, { sitting, item }, { values }) =>
    saveItemRecord(ctx, viewer, { ...values, slug: sitting.slug, rank: item.rank }),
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
