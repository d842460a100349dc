import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { imageWords } from '#kit/fields/image.messages.ts';
import { creditField, photoFileField, photoLimits } from '#kit/fields/image-fields.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { dossierFrame } from '../candidatures/navigation.component.tsx';
import type { Candidature } from '../candidatures/queries.ts';
import { storePicture } from '../dossier/embeds/actions.ts';
import { pictureRefusals } from '../dossier/embeds/pictures.page.ts';
import { coverAmong, readAssets } from '../dossier/embeds/queries.ts';
import { exportedFigure } from '../dossier/figures/figure.component.tsx';
import { supportedCandidature } from '../letters/access.page.ts';
import { readModel } from '../letters/model/queries.ts';
import { announcementPath } from '../letters/paths.rules.ts';
import { saveAnnouncement } from './actions.ts';
import { campaignRefusals, campaignWords as w } from './messages.ts';
import { findAnnouncement, publishableFigures } from './queries.ts';
import { type AnnouncedFigure, type AnnouncementDraft, pageBlocks, readHashtag } from './rules.ts';

const pitchMax = 300;

interface Edited {
  readonly candidature: Candidature;
  readonly draft: AnnouncementDraft;
  readonly figures: readonly AnnouncedFigure[];
}

/** Starts from the summary that signatories read, and from the dossier's cover. */
async function firstDraft({ ctx }: Visit, candidature: Candidature): Promise<AnnouncementDraft> {
  const { summary } = await readModel(ctx, candidature);
  const blank = { fr: '', en: '' };
  const isShort = Math.max(summary.fr.length, summary.en.length) <= pitchMax;
  return {
    pitch: isShort ? summary : blank,
    why: isShort ? blank : summary,
    hashtag: null,
    picture: coverAmong(await readAssets(ctx, candidature.id)) ?? null,
    blocks: ['figures', 'champions'],
    indicators: [],
    takesOffers: false,
    takesPersonal: true,
    showsPlan: true,
  };
}

async function load(visit: Visit): Promise<Edited> {
  const own = await supportedCandidature(visit);
  const candidature = found(own.standing === 'historical' ? null : own);
  const stored = (await findAnnouncement(visit.ctx, candidature.id))?.draft;
  const draft = stored ?? (await firstDraft(visit, candidature));
  return {
    candidature,
    draft,
    figures: await publishableFigures(visit.ctx, candidature),
  };
}

interface Typed
  extends Pick<AnnouncementDraft, 'hashtag' | 'blocks' | 'indicators' | 'takesOffers'>,
    Record<'pitch' | 'why' | 'pitchEn' | 'whyEn' | 'alt' | 'altEn', string> {
  readonly credit: string | null;
  readonly takesPersonal: boolean;
  readonly showsPlan: boolean;
  readonly removesPicture: boolean;
  readonly files: IncomingFile | null;
}

function fields({ lang }: Visit, { draft, figures }: Edited): FormField<Typed> {
  const names = Object.fromEntries(
    figures.map(({ key, name, figure }) => [key, `${name[lang]} (${exportedFigure(figure, lang)})`]),
  );
  const { figures: keyFigures, champions, map } = w;
  return ask
    .group<Typed>({
      pitch: ask.long(w.pitch, { lines: 2, max: pitchMax }),
      why: ask.long(w.why, { hint: w.whyHint, lines: 6, max: 5000 }),
      hashtag: ask
        .text(w.hashtag, { max: 40, width: 'medium' })
        .parse(readHashtag, 'HASHTAG_INVALID', (tag) => `#${tag}`)
        .optional(),
      blocks: ask.choices(w.blocks, { figures: keyFigures, champions, map }, { among: pageBlocks }).or([]),
      indicators: ask
        .choices(w.indicators, names, { hint: w.indicatorsHint })
        .or([])
        .askedIf(figures.length > 0),
      showsPlan: ask.tick(w.showsPlan, { hint: w.showsPlanHint }),
      takesOffers: ask.tick(w.takesOffers, { hint: w.takesOffersHint }),
      takesPersonal: ask
        .tick(w.takesPersonal, { hint: w.takesPersonalHint })
        .shownWhen('takesOffers', ['yes']),
      ...ask.section(
        w.more,
        {
          pitchEn: ask.long(w.pitchEn, { lines: 2, max: pitchMax }).or(''),
          whyEn: ask.long(w.whyEn, { lines: 6, max: 5000 }).or(''),
          altEn: ask.text(imageWords.altEn, { max: 300 }).or(''),
          credit: creditField.optional(),
        },
        { folded: 'always' },
      ),
      files: photoFileField(imageWords.image).optional(),
      alt: ask.text(imageWords.altFr, { max: 300 }).ifBlank(''),
      removesPicture: ask.tick(w.removePicture).askedIf(draft.picture !== null),
    })
    .check((typed) => typed.files && typed.alt === '' && { field: 'alt', code: 'REQUIRED' });
}

export const announcementForm: ActScreens = fieldScreens({
  load,
  files: photoLimits,
  fields,
  page: ({ lang }, { candidature, draft: { pitch, why, picture, ...choices } }) => {
    const { announce, editLead, showPreview } = inLang(w, lang);
    const alt = picture?.alt;
    return {
      ...dossierFrame(lang, candidature),
      path: `${announcementPath(candidature.slug)}/modification`,
      title: announce,
      lead: editLead,
      saved: {
        ...choices,
        pitch: pitch.fr,
        pitchEn: pitch.en,
        why: why.fr,
        whyEn: why.en,
        alt: alt?.fr,
        altEn: alt?.en === alt?.fr ? '' : alt?.en,
        credit: picture?.credit,
      },
      button: showPreview,
    };
  },
  act: async ({ ctx }, { candidature, draft }, { values }) => {
    const {
      pitch,
      pitchEn,
      why,
      whyEn,
      alt,
      altEn,
      credit,
      files,
      removesPicture,
      takesPersonal,
      showsPlan,
      ...choices
    } = values;
    const stored = files && (await storePicture(ctx, files));
    if (stored && !stored.ok) return refuse(...stored.refusals.map((code) => ({ field: 'files', code })));
    const image = stored?.value ?? (removesPicture ? null : draft.picture);
    return saveAnnouncement(ctx, candidature.id, {
      ...choices,
      ...(takesPersonal && { takesPersonal }),
      ...(showsPlan && { showsPlan }),
      pitch: { fr: pitch, en: pitchEn },
      why: { fr: why, en: whyEn },
      picture: image && { ...image, credit, alt: { fr: alt, en: altEn || alt } },
    });
  },
  refusals: { ...pictureRefusals, ...campaignRefusals },
  next: (_done, _visit, { candidature }) => announcementPath(candidature.slug),
});
