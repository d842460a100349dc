import type { VNode } from 'preact';
import { DocumentBlocks } from '#council/parts.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { download, redirect } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import type { PdfBlock } from '#kit/pdf/pdf-document.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { type Crumb, page } from '#kit/ui/page.tsx';
import { letterheadOf, programmeIssuerId } from '#people/public.ts';
import { briefingWaits, briefingWords } from '../../../core/briefing.messages.ts';
import { onlyExpert } from '../../../core/office.permissions.ts';
import { officeJury } from '../../jury/access.page.ts';
import { expertiseWords } from '../../jury/experts.messages.ts';
import { hasMemberBriefing, memberSessions } from '../../jury/member-sessions.queries.ts';
import { briefingPath } from '../../jury/session-slug.rules.ts';
import { findJury, findSession, type ReviewedJurySession } from '../../jury/sessions.queries.ts';
import { type BriefingWait, briefingWait, memberDossiers } from './access.queries.ts';
import { comparisonBlocks } from './comparison.component.ts';
import { briefingDocument } from './document.component.ts';
import { type Briefing, type BriefingDossier, readBriefing } from './queries.ts';
import { dossierSheet } from './sheet.component.ts';

/** One reader's copy of the briefing. */
interface Copy {
  /** With only the dossiers that they may read. */
  readonly jury: ReviewedJurySession;
  readonly wait: BriefingWait | null;
  readonly path: string;
  readonly back: Crumb;
  readonly note: string;
}

type CopyLoader = (visit: Visit) => Promise<Copy>;

export async function officeCopy(visit: Visit): Promise<Copy> {
  const jury = await officeJury(visit);
  const isShared = await hasMemberBriefing(visit.ctx, jury.id);
  return {
    jury,
    wait: jury.dossiers.length === 0 ? 'NO_DOSSIER' : null,
    path: briefingPath(jury.slug, 'office'),
    back: { path: `/jury/${jury.slug}`, label: jury.title[visit.lang] },
    note: briefingWords[isShared ? 'officeCopy' : 'onlyCopy'][visit.lang],
  };
}

export async function memberCopy({ ctx, viewer, params, lang }: Visit): Promise<Copy> {
  const expertId = onlyExpert(viewer);
  const seat = found((await memberSessions(ctx, viewer)).find((one) => one.slug === params['session']));
  const session = found(await findSession(ctx, seat.slug));
  const jury = found(await findJury(ctx, 'id', session.id));
  const dossiers = await memberDossiers(ctx, viewer, session, seat);
  const ids = new Set(dossiers.map((one) => one.candidatureId));
  return {
    jury: { ...jury, dossiers: jury.dossiers.filter(({ id }) => ids.has(id)) },
    wait: ids.size === 0 ? 'NO_DOSSIER' : await briefingWait(ctx, expertId, session, dossiers),
    path: briefingPath(jury.slug, 'member'),
    back: { path: '/expertise', label: expertiseWords.title[lang] },
    note: briefingWords.memberCopy[lang],
  };
}

interface Props {
  readonly lang: Lang;
  readonly briefing: Briefing;
}

function DossierSection({ lang, briefing, dossier }: Props & { readonly dossier: BriefingDossier }): VNode {
  const { title, subtitle, meta, blocks, footer } = dossierSheet(dossier, briefing, lang);
  // A screen reader lists the tables by their captions, which must differ.
  const named = blocks.map(
    (block): PdfBlock =>
      block.kind === 'table' ? { ...block, caption: `${block.caption} (${title})` } : block,
  );
  return (
    <article class="panel stack" id={`dossier-${dossier.slug}`}>
      <h2>{title}</h2>
      {subtitle && <p>{subtitle}</p>}
      <DocumentBlocks blocks={[{ kind: 'facts', rows: meta }, ...named]} top={2} />
      <p class="muted">{footer}</p>
    </article>
  );
}

function BriefingBody({ lang, briefing }: Props): VNode {
  return (
    <>
      <details>
        <summary>{briefingWords.contents[lang]}</summary>
        <ul class="stack" data-gap="small">
          {briefing.dossiers.map(({ slug, title }) => (
            <li key={slug}>
              <a href={`#dossier-${slug}`}>{title[lang]}</a>
            </li>
          ))}
        </ul>
      </details>
      <DocumentBlocks blocks={comparisonBlocks(briefing, lang)} top={2} />
      {briefing.dossiers.map((dossier) => (
        <DossierSection key={dossier.id} lang={lang} briefing={briefing} dossier={dossier} />
      ))}
    </>
  );
}

export function showBriefing(load: CopyLoader): Screen {
  return async (visit) => {
    const { ctx, lang } = visit;
    const w = inLang(briefingWords, lang);
    const { jury, wait, path, back, note } = await load(visit);
    return page(visit, {
      title: w.title,
      crumbs: [back],
      headers: { 'cache-control': 'private, no-store' },
      heading: { kicker: jury.title[lang], lead: w.lead },
      actions: [
        !wait && (
          <a class="button" href={visit.href(`${path}.pdf`)} data-turbo="false">
            {w.pdf}
          </a>
        ),
      ],
      body: (
        <>
          <Notice kind="info" text={wait ? briefingWaits[wait][lang] : note} />
          {!wait && <BriefingBody lang={lang} briefing={await readBriefing(ctx, jury)} />}
        </>
      ),
    });
  };
}

export function downloadBriefing(load: CopyLoader): Screen {
  return async (visit) => {
    const { ctx, lang } = visit;
    const { jury, wait, path, note } = await load(visit);
    if (wait) return redirect(visit, path);
    const document = briefingDocument(await readBriefing(ctx, jury), note, ctx.now(), lang);
    const pdf = await renderPdf(document, await letterheadOf(ctx, await programmeIssuerId(ctx)));
    const response = download(pdf, `synthese-${jury.slug}.pdf`, mediaTypes.pdf);
    response.headers.set('cache-control', 'private, no-store');
    return response;
  };
}
