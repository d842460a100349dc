import type { VNode } from 'preact';
import { pieceStream } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { type ZipEntry, zipStream } from '#kit/files/zip-stream.ts';
import { byField } from '#kit/forms/declare-form.tsx';
import { download } from '#kit/http/answers.ts';
import { followsSave } from '#kit/http/just-saved.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { recordPermissions } from '../core/permissions.ts';
import { RolesToRecord } from '../nominations/roles.component.tsx';
import { findRolesToRecord } from '../nominations/roles.queries.ts';
import { sittingCrumbs } from '../sittings/request.page.ts';
import { actesWords } from './actes.messages.ts';
import { downloadActesArchive } from './actes-archive.page.ts';
import { completeActsForm } from './complete-acts.page.tsx';
import { extractBytes } from './extract.page.tsx';
import { Lacks } from './lacks.component.tsx';
import { deadlineWords, extractWords } from './messages.ts';
import { publicationContent, publicationFields } from './publication-fields.component.tsx';
import { extractFilename } from './publicity.rules.ts';
import { publicationRefusals, publishExtracts } from './publish.page.tsx';
import { readPublishedExtract } from './queries.ts';
import { preparingWords } from './register.messages.ts';
import { loadExtracts, type Made } from './sitting-acts.page.ts';
import { followsTransmission, SittingTransmission, transmitAllForm } from './sitting-transmission.page.tsx';
import { extractsPath, textPath } from './text.rules.ts';

const publishAllForm = fieldForm({
  load: loadExtracts,
  fields: (visit, { unpublished }) => publicationFields(visit, unpublished),
  form: (visit, { sitting, unpublished }) => ({
    ...publicationContent(unpublished),
    path: extractsPath(sitting.slug),
    intro: preparingWords.publishAllHint[visit.lang](unpublished.length),
    button: preparingWords.publishAll[visit.lang],
  }),
  act: (visit, { unpublished, held }, sent) => publishExtracts(visit, unpublished, sent, held),
  refusals: publicationRefusals,
  back: (_visit, { sitting }) => extractsPath(sitting.slug),
});

export const postSittingExtracts: Screen = byField('act', {
  complete: completeActsForm.postOn(showSittingExtracts),
  transmit: transmitAllForm.postOn(showSittingExtracts),
  '': publishAllForm.postOn(showSittingExtracts),
});

/** GET /conseil/seances/:slug/extraits */
export async function showSittingExtracts(visit: Visit): Promise<Response> {
  const { lang, viewer } = visit;
  const w = inLang(preparingWords, lang);
  const extracts = await loadExtracts(visit);
  const { sitting, held, rows, all, unpublished } = extracts;
  const publishes = mayWithAny(viewer, recordPermissions, 'act.transmit', sitting.assembly.organisationId);
  const roles = publishes ? await findRolesToRecord(visit.ctx, sitting) : [];
  // A refusal or another form's confirmation is shown alone.
  const isQuiet = visit.request.method === 'GET' && !followsSave(visit) && !followsTransmission(visit);
  return page(visit, {
    title: w.extracts,
    crumbs: sittingCrumbs(visit, sitting),
    heading: { kicker: sitting.title[lang], lead: w.extractsLead },
    actions: [all.length > 0 && { path: `${extractsPath(sitting.slug)}.zip`, label: w.zip }],
    notice: isQuiet &&
      all.length > 0 &&
      unpublished.length === 0 && { kind: 'success', text: w.allPublished },
    body: (
      <>
        <RolesToRecord visit={visit} roles={roles} />
        <DataTable
          caption={w.extracts}
          rows={rows}
          columns={[
            { head: w.item, rowHeader: true, cell: ({ item }) => `${item.rank}. ${item.title[lang]}` },
            {
              head: extractWords.number[lang],
              cell: ({ made }) => made?.act.number && <span class="nowrap">{made.act.number.text}</span>,
            },
            {
              head: w.text,
              cell: ({ item, made }) =>
                !made?.isPublished && (
                  <a href={visit.href(textPath(sitting.slug, item.id))}>
                    {held.record.texts.has(item.id) ? w.editText : w.writeText}
                  </a>
                ),
            },
            { head: w.state, text: true, cell: ({ made }) => <Status visit={visit} made={made} /> },
          ]}
        />
        {publishes && all.length > 0 && (
          <section class="panel" aria-labelledby="completer">
            <h2 class="panel-title" id="completer">
              {actesWords.complete[lang]}
            </h2>
            <completeActsForm.Form visit={visit} thing={extracts} />
          </section>
        )}
        {publishes && unpublished.length > 0 && (
          <section class="panel" aria-labelledby="publication">
            <h2 class="panel-title" id="publication">
              {deadlineWords.publishTitle[lang]}
            </h2>
            <publishAllForm.Form visit={visit} thing={extracts} />
          </section>
        )}
        {publishes && extracts.outgoing.length > 0 && <SittingTransmission visit={visit} acts={extracts} />}
      </>
    ),
  });
}

function Status({ visit, made }: { readonly visit: Visit; readonly made: Made | null }): VNode {
  const w = inLang(preparingWords, visit.lang);
  if (!made) return <>{w.noDeliberation}</>;
  return (
    <>
      {!made.isPublished && <Lacks visit={visit} act={made.act} details={made.details} />}
      <a href={visit.href(`/conseil/deliberations/${made.act.slug}/extrait`)}>
        {made.isPublished ? w.published : w.checkExtract}
      </a>
    </>
  );
}

/** GET …/extraits.zip: the published file of each deliberation, or its extract as it stands, and its last corrected extract. */
export const downloadSittingExtracts: Screen = async (visit) => {
  if (visit.url.searchParams.get('format') === 'actes') return downloadActesArchive(visit);
  const { sitting, all, held } = await loadExtracts(visit);
  async function* entries(): AsyncGenerator<ZipEntry> {
    for (const { act } of all)
      yield { path: [extractFilename(act.slug, visit.lang)], content: await extractBytes(visit, act, held) };
    for (const { act } of all) {
      const number = act.corrections?.at(-1)?.number;
      const piece = number && (await readPublishedExtract(visit.ctx, act.id, visit.lang, number));
      const file = piece && (await pieceStream(visit.ctx, piece));
      if (file) yield { path: [extractFilename(act.slug, visit.lang, number)], content: file.body };
    }
  }
  return download(zipStream(entries()), `extraits-${sitting.slug}.zip`, 'application/zip');
};
