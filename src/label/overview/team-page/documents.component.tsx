// The fifth step. It links to each document, and makes none of them.
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { findAnnouncement } from '../../candidature/campaign/queries.ts';
import { lastDeposit } from '../../candidature/candidatures/deposits.queries.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { councilNotes } from '../../candidature/council-note/queries.ts';
import { notePath } from '../../candidature/council-note/rules.ts';
import { draftImages } from '../../candidature/dossier/answers/rules.ts';
import { coverAmong, readAssets } from '../../candidature/dossier/embeds/queries.ts';
import type { StepLink } from '../../candidature/drafting/steps.component.ts';
import { DossierCover } from '../../candidature/filing/cover.component.tsx';
import { oldFigureWords } from '../../candidature/filing/old-figures.messages.ts';
import { oldFigures } from '../../candidature/filing/old-figures.queries.ts';
import { announcementPath } from '../../candidature/letters/paths.rules.ts';
import { councilsOf, talkFiles } from '../../candidature/slides/audiences.component.ts';
import { talkPath } from '../../candidature/slides/plan.rules.ts';
import { dossierNavWords, dossierWords } from '../../core/dossier.messages.ts';
import type { Plan } from '../../model/plan.rules.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import { teamPageWords } from './messages.ts';

interface DocumentCard {
  readonly key: string;
  readonly title: string;
  readonly path: string;
  readonly status: string;
  /** The words of its thumbnail, or the thumbnail. */
  readonly picture: string | VNode;
  readonly links: readonly (StepLink | false)[];
}

export function checkPath({ slug }: Candidature): string {
  return `/candidatures/${slug}/dossier/verification`;
}

/** The draft while it can change, and then the last filed version. */
async function dossierCard(visit: Visit, candidature: Candidature): Promise<DocumentCard> {
  const { ctx, lang, viewer } = visit;
  const w = inLang(teamPageWords, lang);
  const { id, slug, title, carrier, call, state } = candidature;
  const isOpen = mayStillChange(state);
  const filed = isOpen ? null : await lastDeposit(ctx, id);
  const folder = `/candidatures/${slug}${filed === null ? '' : `/depots/${filed}`}`;
  const content = { title, carrier, cover: coverAmong(await readAssets(ctx, id)) };
  const old = isOpen ? (await oldFigures(ctx, candidature)).length : 0;
  return {
    key: 'dossier',
    title: w.dossier,
    path: filed === null ? `${folder}/dossier/lecture` : folder,
    status: filed === null ? w.draft : w.filed(filed),
    picture: <DossierCover visit={visit} content={content} callName={call.name} images={draftImages(slug)} />,
    links: [
      { path: `${folder}/dossier.pdf`, label: 'PDF' },
      { path: `${folder}/dossier.docx`, label: 'Word' },
      viewer.acting?.role !== 'territory_writer' && {
        path: `${folder}/dossier.zip`,
        label: dossierWords.withAttachments[lang],
      },
      isOpen && { path: checkPath(candidature), label: dossierNavWords.sending[lang] },
      old > 0 && { path: checkPath(candidature), label: oldFigureWords.count[lang](old) },
    ],
  };
}

async function teamCards(
  { ctx, lang }: Visit,
  candidature: Candidature,
  plan: Plan,
): Promise<DocumentCard[]> {
  const w = inLang(teamPageWords, lang);
  const { id, slug, title, state } = candidature;
  const [note, ...others] = await councilNotes(ctx, id);
  // With several councils, the team chooses one on the page of the notes.
  const papers = note && others.length === 0 ? notePath(slug, note.id) : null;
  const files = (path: string, name: string): StepLink[] => [
    { path: `${path}.pdf`, label: `${name} (PDF)` },
    { path: `${path}.docx`, label: `${name} (Word)` },
  ];
  const councils = await councilsOf(ctx, candidature, plan);
  const isPublished = Boolean((await findAnnouncement(ctx, id))?.published);
  return [
    {
      key: 'talk',
      title: w.talk,
      path: talkPath(slug),
      status: w.aboutTalk,
      picture: plan.ambition || title[lang],
      links: [...talkFiles(slug, councils, 'PowerPoint', lang), ...talkFiles(slug, councils, 'PDF', lang)],
    },
    {
      key: 'note',
      title: w.note,
      path: papers ?? notePath(slug),
      status: note ? [note, ...others].map(({ council }) => council).join(', ') : w.noNote,
      picture: dossierNavWords.councilNote[lang],
      links: papers
        ? [...files(`${papers}/note`, w.noteFile), ...files(`${papers}/deliberation`, w.resolutionFile)]
        : [!note && mayStillChange(state) && { path: notePath(slug), label: w.prepareNote }],
    },
    {
      key: 'page',
      title: w.publicPage,
      path: announcementPath(slug),
      status: isPublished ? w.published : w.unpublished,
      picture: title[lang],
      links: [
        isPublished
          ? { path: `/candidatures/${slug}`, label: w.seePage }
          : { path: announcementPath(slug), label: w.preparePage },
      ],
    },
  ];
}

export async function documentCards(visit: Visit, candidature: Candidature, plan: Plan): Promise<VNode> {
  const { lang, href, viewer } = visit;
  const cards = [
    await dossierCard(visit, candidature),
    ...(viewer.acting?.role === 'territory_writer' ? [] : await teamCards(visit, candidature, plan)),
  ];
  return (
    <section class="step-documents" aria-labelledby="step-documents">
      <h2 id="step-documents">{dossierNavWords.documents[lang]}</h2>
      <div class="step-cards">
        {cards.map(({ key, title, path, status, picture, links }) => (
          <div key={key} class="panel">
            <div class="step-picture" data-kind={key} aria-hidden="true">
              {typeof picture === 'string' ? <b>{picture}</b> : picture}
            </div>
            <h3 id={`document-${key}`}>
              <a href={href(path)}>{title}</a>
            </h3>
            <p class="muted">{status}</p>
            <p class="teamwork-line no-print">
              {links.map(
                (link) =>
                  link && (
                    <a
                      key={link.label}
                      href={href(link.path)}
                      aria-describedby={`document-${key}`}
                      data-turbo={link.path.includes('.') ? 'false' : undefined}
                    >
                      {link.label}
                    </a>
                  ),
              )}
            </p>
          </div>
        ))}
      </div>
    </section>
  );
}
