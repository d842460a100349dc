import { inLang, type Lang } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';
import type { IssuedKind } from '#kit/context/data-declaration.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { PdfDocument } from '#kit/pdf/pdf-document.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { issuedDownload } from '#people/documents/actions.ts';
import { letterheadOf } from '#people/public.ts';
import { momentsOf } from '../minutes/build.rules.ts';
import { CorrectionsNotice } from '../minutes/corrections.component.tsx';
import { correctionBlocks } from '../minutes/corrections.rules.ts';
import { type ExaminedList, examinedList } from '../minutes/examined.rules.ts';
import { fateWords, recordWords } from '../minutes/messages.ts';
import { readNumbers } from '../minutes/queries.ts';
import type { Correction, SittingNow } from '../model/sitting.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import { addressOf, sittingCrumbs, sittingOf } from '../sittings/request.page.ts';
import { readSitting } from '../sittings/sitting.queries.ts';
import { deadlineOf } from './deadlines.rules.ts';
import { extractWords } from './messages.ts';
import { registerWords } from './register.messages.ts';

/** GET /conseil/seances/:slug/deliberations-examinees: from the close of the sitting; « introuvable » before. */
export const showExamined: Screen = async (visit) => {
  const sitting = await sittingOf(visit);
  const list = found(examinedList(sitting));
  const numbers = await readNumbers(visit.ctx.db, sitting.id);
  const w = inLang(recordWords, visit.lang);
  return page(visit, {
    title: w.listed,
    description: w.listedLead,
    crumbs: sittingCrumbs(visit, sitting),
    heading: {
      kicker: sitting.title[visit.lang],
      lead: w.listedLead,
      details: (
        <>
          <p>{onlineLine(sitting, visit.lang)}</p>
        </>
      ),
    },
    body: (
      <>
        <CorrectionsNotice visit={visit} sittingSlug={sitting.slug} corrections={sitting.corrections} />
        <div class="row no-print">
          <a class="button" href={visit.href(addressOf(sitting, '/deliberations-examinees.pdf'))}>
            {w.pdf}
          </a>
          <a href={visit.href(addressOf(sitting))}>{w.back}</a>
        </div>
        {list.lines.length === 0 ? (
          <p>{w.nothingExamined}</p>
        ) : (
          <Lines visit={visit} list={list} numbers={numbers} />
        )}
        {list.notReached.length > 0 && <p>{w.notReached(list.notReached.join(', '))}</p>}
      </>
    ),
  });
};

/** A correction of the meeting, or a number given or corrected afterwards, makes a new list. */
export const examinedDeliberations: IssuedKind = {
  name: 'council.examined',
  issued: `select id::text,
      (select count(*) from council.correction where sitting_id = sitting.id) || '-' ||
      (select md5(coalesce(string_agg(deliberation_id || ' ' || register_number.number, '|' order by deliberation_id), ''))
        from council.deliberation join council.register_number on deliberation_id = deliberation.id
        where sitting_id = sitting.id),
      planned_at
    from council.sitting where state = 'closed'`,
  formats: ['pdf'],
  describe: async (ctx, { record, lang }) => {
    const sitting = await readSitting(ctx.db.withTables<CouncilTables>(), record, civilDay(ctx.now()));
    const list = examinedList(sitting);
    if (!list) return null;
    const head = await letterheadOf(ctx, sitting.assembly.organisationId, closedOf(sitting));
    const numbers = await readNumbers(ctx.db, sitting.id);
    return { document: examinedDocument(sitting, list, lang, numbers), head };
  },
};

/** GET …/deliberations-examinees.pdf: the same list, to be displayed. */
export const downloadExamined: Screen = async (visit) => {
  const { id, slug } = await sittingOf(visit);
  const asked = { record: id, lang: visit.lang, format: 'pdf' } as const;
  return issuedDownload(visit.ctx, examinedDeliberations, asked, `deliberations-examinees-${slug}`);
};

function Lines({
  visit,
  list,
  numbers,
}: {
  visit: Visit;
  list: ExaminedList;
  numbers: ReadonlyMap<string, string>;
}) {
  const w = inLang(recordWords, visit.lang);
  return (
    <DataTable
      caption={w.listed}
      scroll
      rows={list.lines}
      columns={[
        { head: w.item, cell: (line) => line.rank },
        { head: extractWords.number[visit.lang], cell: (line) => numbers.get(line.slug ?? '') ?? '' },
        {
          head: w.object,
          rowHeader: true,
          cell: (line) =>
            line.slug === null ? (
              line.object
            ) : (
              <a href={visit.href(`/conseil/deliberations/${line.slug}`)}>{line.object}</a>
            ),
        },
        { head: w.fate, cell: (line) => fateWords[line.fate][visit.lang] },
      ]}
    />
  );
}

function closedOf(sitting: SittingNow): Date {
  return present(momentsOf(sitting).closedAt, 'a closed sitting was closed at some moment');
}

function onlineLine(sitting: SittingNow, lang: Lang): string {
  const closedAt = closedOf(sitting);
  const { due } = deadlineOf('examined_list', { from: civilDay(closedAt) }, civilDay(closedAt));
  return inLang(recordWords, lang).online(formatDay(closedAt, lang), formatPartialDate(due, lang));
}

function changesList({ heading, lines }: Correction): boolean {
  return heading !== undefined || lines.some((line) => line.isNumber);
}

/** Without `numbers`, the list as it was issued before it bore them and the sitting's date. */
function examinedDocument(
  sitting: SittingNow,
  list: ExaminedList,
  lang: Lang,
  numbers: ReadonlyMap<string, string> | null,
): PdfDocument {
  const day = formatDay(momentsOf(sitting).openedAt ?? closedOf(sitting), lang);
  const w = inLang(recordWords, lang);
  const rehearsal = sitting.standing === 'rehearsal' ? w.rehearsalFile : '';
  return {
    standard: 'a-2a',
    lang,
    title: w.listed,
    subtitle: `${sitting.assembly.name}, ${sitting.title[lang]}${numbers ? `\n${registerWords.meetingOf[lang](day)}` : ''}`,
    meta: [],
    blocks: [
      ...(rehearsal === '' ? [] : [{ kind: 'note', text: rehearsal } as const]),
      { kind: 'paragraph', text: w.listedLead },
      { kind: 'paragraph', text: onlineLine(sitting, lang) },
      list.lines.length === 0
        ? { kind: 'paragraph', text: w.nothingExamined }
        : {
            kind: 'table',
            caption: w.listed,
            head: [w.item, ...(numbers ? [extractWords.number[lang]] : []), w.object, w.fate],
            rows: list.lines.map((line) => [
              String(line.rank),
              ...(numbers ? [numbers.get(line.slug ?? '') ?? ''] : []),
              line.object,
              fateWords[line.fate][lang],
            ]),
          },
      ...(list.notReached.length === 0
        ? []
        : [{ kind: 'paragraph', text: w.notReached(list.notReached.join(', ')) } as const]),
      ...correctionBlocks(sitting.corrections?.filter(changesList) ?? [], lang),
    ],
    footer: rehearsal,
    at: closedOf(sitting),
  };
}
