import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { download } from '#kit/http/answers.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import { renderHandout } from '#kit/pdf/handout.ts';
import type { PdfBlock } from '#kit/pdf/pdf-document.ts';
import {
  brochureLetterhead,
  companiesIn,
  readShortlist,
  shortlistPath,
  withCompanies,
} from '#register/public.ts';
import { bookletWords } from './messages.ts';
import { readSheets, sheetDocument } from './sheet.page.tsx';

/** A longer address makes a QR code too dense to scan on paper. */
const qrLengthMax = 400;

/** GET /territoire/ma-liste.pdf?company=<slug>&company=<slug>: a cover with the contents, then each company's sheet. */
export const downloadBooklet: Screen = async (visit) => {
  const { ctx, lang, site } = visit;
  const territory = found(ctx.territory);
  const { companies } = await readShortlist(ctx, companiesIn(visit.url.searchParams));
  if (companies.length === 0) throw new Stop('NOT_FOUND', bookletWords.empty);
  const slugs = companies.map((one) => one.slug);
  const [w, day] = [inLang(bookletWords, lang), civilDay(ctx.now())];
  const { colour } = site.identity;
  const sheets = (await readSheets(visit, slugs)).map((sheet) => sheetDocument({ ...sheet, colour }));
  const url = site.publicUrl + visit.href(withCompanies(shortlistPath, slugs));
  const online: PdfBlock[] =
    url.length > qrLengthMax ? [] : [{ kind: 'hash', label: w.online, value: url, qr: true }];
  const pdf = await renderHandout(
    {
      standard: 'ua-1',
      lang,
      title: w.title,
      subtitle: w.subtitle(sheets.length, formatPartialDate(day, lang)),
      cover: true,
      colour,
      meta: [],
      contents: w.contents,
      blocks: [...online, { kind: 'paragraph', muted: true, text: w.reading }],
      sheets,
      footer: '',
      at: new Date(`${day}T00:00:00Z`),
    },
    await brochureLetterhead(visit, territory.id),
  );
  return download(pdf, `${w.file}-${day}.pdf`, 'application/pdf');
};
