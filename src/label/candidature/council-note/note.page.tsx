import { DocumentBlocks } from '#council/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { download } from '#kit/http/answers.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { renderDocx } from '#kit/pdf/docx.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import { page } from '#kit/ui/page.tsx';
import { letterheadOf } from '#people/public.ts';
import { dossierFrame } from '../candidatures/navigation.component.tsx';
import { MovedCounts } from '../filing/old-figures.page.tsx';
import { movedCounts } from '../filing/old-figures.queries.ts';
import { planPath } from '../plan/paths.rules.ts';
import { slideWords } from '../slides/messages.ts';
import { talkPath } from '../slides/plan.rules.ts';
import { NoteChanges } from './changes.component.tsx';
import { noteDocument, resolutionDocument } from './documents.component.ts';
import { noteWords } from './messages.ts';
import { ownersForm } from './owners.page.ts';
import { notePath } from './rules.ts';
import { loadSendable, sendingPart } from './sending.page.tsx';
import { AfterVote, loadVote } from './vote.page.tsx';

export const documentNames = ['note', 'deliberation'] as const;
export const fileFormats = ['pdf', 'docx'] as const;

const documents = { note: noteDocument, deliberation: resolutionDocument };
const renderers = { pdf: renderPdf, docx: renderDocx };

/** GET /candidatures/:slug/dossier/notes/:id */
export async function showNote(visit: Visit): Promise<Response> {
  const w = inLang(noteWords, visit.lang);
  const sendable = await loadSendable(visit);
  const { candidature, note, facts } = sendable;
  const voted = await loadVote(visit);
  const { vote, isOwnVote } = voted;
  const path = notePath(candidature.slug, note.id);
  const owners = note.otherOwners.length > 0 && <ownersForm.Form visit={visit} thing={sendable} />;
  const hasDoubt = note.otherOwners.some(({ answer }) => answer === 'doubtful');
  return page(visit, {
    title: w.noteFor(note.council),
    crumbs: [
      ...dossierFrame(visit.lang, candidature).crumbs,
      { path: notePath(candidature.slug), label: w.title },
    ],
    heading: {},
    actions: [{ path: `${path}/modifier`, label: w.edit }],
    body: (
      <>
        <NoteChanges lang={visit.lang} note={note} facts={facts} />
        {!note.settledAt && (
          <MovedCounts
            visit={visit}
            slug={candidature.slug}
            figures={await movedCounts(visit.ctx, candidature)}
          />
        )}
        {facts.plan.actions.length === 0 && (
          <p>
            {w.noPlan}{' '}
            <a href={visit.href(planPath(candidature.slug))}>{slideWords.completePlan[visit.lang]}</a>
          </p>
        )}
        {hasDoubt && owners}
        <AfterVote visit={visit} voted={voted} />
        {!(isOwnVote && vote?.outcome === 'adopted') && (
          <section class="stack" data-gap="small">
            <h2>{w.sending}</h2>
            {await sendingPart(visit, sendable)}
            <p class="muted">{w.law}</p>
            {!note.sent && (
              <p>
                <a href={visit.href(`/candidatures/${candidature.slug}/dossier/deliberations`)}>
                  {w.recordVote}
                </a>
              </p>
            )}
          </section>
        )}
        <p>
          <a class="button" data-kind="secondary" href={visit.href(talkPath(candidature.slug, '', note.id))}>
            {slideWords.open[visit.lang]}
          </a>
        </p>
        {!hasDoubt && owners}
        <div class="council-papers">
          {documentNames.map((name) => (
            <section key={name} class="stack" data-gap="small">
              <h2>{w[name]}</h2>
              <p class="row">
                {fileFormats.map((format) => (
                  <a
                    key={format}
                    class="button"
                    data-kind="secondary"
                    data-turbo="false"
                    href={visit.href(`${path}/${name}.${format}`)}
                  >
                    {w.download} ({format.toUpperCase()})<span class="visually-hidden">, {w[name]}</span>
                  </a>
                ))}
              </p>
              <div class="panel" lang="fr">
                <DocumentBlocks blocks={documents[name](note, facts).blocks} />
              </div>
              {name === 'note' && facts.supporters.named.length < facts.supporters.count && (
                <p class="muted">{w.unnamed}</p>
              )}
            </section>
          ))}
        </div>
      </>
    ),
  });
}

export function downloadPaper(name: keyof typeof documents, format: keyof typeof renderers): Screen {
  return async (visit) => {
    const { candidature, note, facts } = await loadSendable(visit);
    // The resolution is the council's act, so it does not take the team's letterhead.
    const head =
      name === 'note'
        ? await letterheadOf(visit.ctx, candidature.organisationId)
        : { name: note.council, logo: null, above: '', address: '', contact: '', footer: '' };
    const file = await renderers[format](documents[name](note, facts), head);
    return download(file, `${name}-${candidature.slug}.${format}`, mediaTypes[format]);
  };
}
