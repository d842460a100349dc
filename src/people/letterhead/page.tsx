import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { pictureAccept } from '#kit/files/photo-upload.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { download } from '#kit/http/answers.ts';
import { frameWords } from '#kit/http/messages.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import type { Letterhead, PdfDocument } from '#kit/pdf/pdf-document.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { findOrganisation, type Organisation } from '../core/organisations.queries.ts';
import { directoryPermissions } from '../core/permissions.ts';
import { saveLetterhead } from './actions.ts';
import { letterheadRefusals, letterheadWords } from './messages.ts';
import { readLetterhead, savedLetterhead } from './queries.ts';
import { letterheadLengthMax, letterheadPath } from './rules.ts';

async function ownOrganisation({ ctx, viewer, params }: Visit): Promise<Organisation> {
  const organisation = found(await findOrganisation(ctx, params['slug'] ?? ''));
  if (!may(viewer, directoryPermissions, 'letterhead.edit', organisation.id)) throw new Stop('NOT_FOUND');
  return organisation;
}

export const letterheadForm: ActScreens = actScreens({
  load: async (visit) => {
    const organisation = await ownOrganisation(visit);
    const saved = await savedLetterhead(visit.ctx, organisation.id);
    return { organisation, saved, letterhead: await readLetterhead(visit.ctx, organisation.id) };
  },
  page: (visit, { organisation, saved: { logo, ...saved }, letterhead }) => {
    const w = inLang(letterheadWords, visit.lang);
    const text = { optional: true, maxlength: letterheadLengthMax };
    const removal: Question[] =
      logo === null ? [] : [{ kind: 'tick', name: 'removeLogo', label: w.removeLogo }];
    return {
      kicker: organisation.name,
      title: w.title,
      lead: w.lead,
      button: w.save,
      crumbs: [{ path: '/reglages', label: frameWords.settings[visit.lang] }],
      before: (
        <>
          {visit.url.searchParams.has('enregistre') && <Notice kind="success" text={w.saved} />}
          <Preview visit={visit} slug={organisation.slug} letterhead={letterhead} />
        </>
      ),
      saved,
      questions: [
        {
          kind: 'files',
          name: 'files',
          label: w.logo,
          hint: w.logoHint,
          optional: true,
          accept: pictureAccept,
        },
        ...removal,
        { ...text, kind: 'long', name: 'above', label: w.above, hint: w.aboveHint, lines: 2 },
        { ...text, kind: 'text', name: 'title', label: w.name, hint: w.nameHint(organisation.name) },
        { ...text, kind: 'long', name: 'address', label: w.address },
        { ...text, kind: 'long', name: 'contact', label: w.contact },
        { ...text, kind: 'text', name: 'footer', label: w.footer, hint: w.footerHint },
      ],
    };
  },
  act: ({ ctx }, { organisation }, sent) => saveLetterhead(ctx, organisation.id, sent),
  refusals: letterheadRefusals,
  files: { maxBytes: 5_000_000, allowed: ['png', 'jpeg'], anyType: true },
  next: (_done, _visit, { organisation }) => `${letterheadPath(organisation.slug)}?enregistre`,
});

interface PreviewProps {
  readonly visit: Visit;
  readonly slug: string;
  readonly letterhead: Letterhead;
}

function Preview({ visit, slug, letterhead }: PreviewProps): VNode {
  const w = inLang(letterheadWords, visit.lang);
  const { logo, above, name, address, contact, footer } = letterhead;
  return (
    <section class="stack" data-gap="small" aria-labelledby="preview">
      <h2 id="preview">{w.preview}</h2>
      <div class="letterhead">
        {logo && <img src={`data:image/png;base64,${logo.toString('base64')}`} alt={w.logo} />}
        <p>
          {above && `${above}\n`}
          <strong>{name}</strong>
        </p>
        {(address || contact) && <p>{`${address}\n${contact}`.trim()}</p>}
        {footer && <small>{footer}</small>}
      </div>
      <p>
        <a href={visit.href(`${letterheadPath(slug)}/essai.pdf`)}>{w.previewPdf}</a>
      </p>
    </section>
  );
}

export const downloadTestPage: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const { id } = await ownOrganisation(visit);
  const w = inLang(letterheadWords, lang);
  const document: PdfDocument = {
    standard: 'ua-1',
    lang,
    title: w.sample,
    meta: [],
    blocks: [{ kind: 'paragraph', text: w.sampleText }],
    footer: '',
    at: ctx.now(),
  };
  return download(await renderPdf(document, await readLetterhead(ctx, id)), 'essai.pdf', 'application/pdf');
};
