import { slugOf } from '#kit/base/slug-of.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { richParts } from '#kit/formats/rich-text.ts';
import { download } from '#kit/http/answers.ts';
import { frameWords } from '#kit/http/messages.ts';
import type { Screen } from '#kit/http/visit.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import type { PdfBlock, PdfDocument } from '#kit/pdf/pdf-document.ts';
import { page } from '#kit/ui/page.tsx';
import { contactWords, legalWords } from '../legal/messages.ts';
import { processingWords } from '../legal/processing.messages.ts';
import { readLegal } from '../legal/queries.ts';
import { securityContact } from '../legal/rules.ts';
import { guideHtml } from './html.component.ts';
import { technicalWords } from './messages.ts';
import { readGuide } from './text.queries.ts';

export const technicalPath = '/site/dossier-technique';

async function technicalText(ctx: Ctx): Promise<string> {
  return (await readGuide('technical', 'fr', ctx)).replace(/^# .*/, '');
}

/** The page for a French IT department. It has no English version. */
export const showTechnicalGuide: Screen = async (visit) => {
  const markdown = await technicalText(visit.ctx);
  return page(visit, {
    title: technicalWords.title[visit.lang],
    heading: { lead: technicalWords.about[visit.lang] },
    crumbs: [{ path: '/mon-espace', label: frameWords.workspace[visit.lang] }],
    body: (
      <>
        <p>
          <a class="button" href={visit.href(`${technicalPath}.pdf`)} download>
            {technicalWords.download[visit.lang]}
          </a>
        </p>
        <article
          class="prose"
          data-wide=""
          lang="fr"
          dangerouslySetInnerHTML={{ __html: await guideHtml(markdown, slugOf) }}
        />
      </>
    ),
  });
};

function sectionBlocks(section: string): PdfBlock[] {
  const [heading = '', ...lines] = section.split('\n');
  const blocks = richParts(lines.join('\n')).map((part): PdfBlock => {
    if (part.kind !== 'table') return { kind: 'markdown', text: part.source.replaceAll('`', '**') };
    const [head = [], ...rows] = part.rows.map((cells) => cells.map(({ text }) => text.replaceAll('`', '')));
    // Four columns would be too narrow for the names of the variables.
    return {
      kind: 'facts',
      rows: rows.map(([label = '', ...cells]) => ({
        label,
        value: cells.map((cell, at) => `${head[at + 1]} : ${cell}`).join('\n'),
      })),
    };
  });
  return [{ kind: 'heading', level: 1, text: heading }, ...blocks];
}

/** The same text, to send to somebody who has no account. */
export const downloadTechnicalGuide: Screen = async ({ ctx, site }) => {
  const { name } = site.identity;
  const { contacts } = await readLegal(ctx);
  const document: PdfDocument = {
    standard: 'ua-1',
    lang: 'fr',
    title: technicalWords.title.fr,
    subtitle: site.publicUrl,
    meta: [
      { label: processingWords.date.fr, value: formatDay(ctx.now(), 'fr') },
      {
        label: contactWords.securityEmail.fr,
        value: contacts ? securityContact(contacts) : legalWords.notEntered.fr,
      },
    ],
    blocks: (await technicalText(ctx)).split(/^## /m).slice(1).flatMap(sectionBlocks),
    footer: `${technicalWords.title.fr} · ${name}`,
    at: ctx.now(),
  };
  const letterhead = { name, logo: null, above: '', address: '', contact: '', footer: '' };
  return download(await renderPdf(document, letterhead), 'dossier-technique.pdf', mediaTypes.pdf);
};
