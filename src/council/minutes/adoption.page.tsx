import { correctionScreens } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField, Label } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { memberName } from '../model/member-list.rules.ts';
import { addressOf, sittingCrumbs } from '../sittings/request.page.ts';
import { type Adoption, adoptMinutes, type CorrectedAdoption, correctAdoption } from './adoption.actions.ts';
import { adoptionKind, signatureField } from './adoption.rules.ts';
import { memberBy } from './build.rules.ts';
import { recordRefusals, recordWords } from './messages.ts';
import { findMinutes, type LaterSitting, listLaterSittings } from './queries.ts';
import { keptSittingOf } from './request.page.ts';

function adoptingField(later: readonly LaterSitting[]): FormField<LaterSitting> {
  return ask
    .one(
      recordWords.adopting,
      later,
      ({ slug, title, openedAt }, lang) => ({
        value: slug,
        label: `${title[lang]}, ${formatDay(openedAt, lang)}`,
      }),
      { prompt: recordWords.choose },
    )
    .codes({ default: 'ADOPTING_SITTING_UNKNOWN' });
}

const correctionsField: FormField<string | null> = ask
  .long(recordWords.corrections, {
    hint: recordWords.correctionsHint,
    lines: 6,
    max: 50_000,
    mayOverrun: true,
  })
  .optional();

function voteField(label: Label, note?: Label): FormField<number> {
  return ask
    .integer(label, { note, max: 999 })
    .codes({ REQUIRED: 'VOTES_INCOMPLETE', default: 'VOTES_INVALID' });
}

/** The three numbers, or none: half a result is asked about, never completed. */
const votesField: FormField<Adoption['votes']> = ask
  .group({
    for: voteField(recordWords.for, recordWords.voteHint),
    against: voteField(recordWords.against),
    abstain: voteField(recordWords.abstain),
  })
  .optional();

/** /conseil/seances/:slug/proces-verbal/approbation: which later sitting adopted the minutes, and how. */
export const adoptionForm: ActScreens = fieldScreens({
  load: async (visit) => {
    const sitting = await keptSittingOf(visit, 'minutes.adopt');
    const { life } = await findMinutes(visit.ctx, sitting);
    const version = life.versions.at(-1)?.version;
    if (version === undefined || (life.adoption !== null && visit.request.method !== 'POST'))
      throw new Stop('NOT_FOUND');
    return { sitting, version, later: await listLaterSittings(visit.ctx, sitting) };
  },
  fields: (_, { later }) => ({
    // The action says whether a sitting is unknown or too early.
    adoptingSlug: adoptingField(later).asText().named('adopting'),
    corrections: correctionsField,
    votes: votesField,
    version: ask.hidden().map(Number),
  }),
  page: (visit, { sitting, version, later }) => {
    const { lang } = visit;
    const w = inLang(recordWords, lang);
    return {
      title: w.adoptTitle,
      lead: w.adoptLead(version),
      button: w.adopt,
      crumbs: sittingCrumbs(visit, sitting, [
        { path: addressOf(sitting, '/proces-verbal'), label: w.draftMinutes },
      ]),
      before: later.length === 0 && <Notice kind="warning" text={w.noLater} />,
      hidden: { version: String(version) },
    };
  },
  act: ({ ctx, viewer }, { sitting }, { values, once }) =>
    adoptMinutes(ctx, viewer, { ...values, slug: sitting.slug, once }),
  refusals: recordRefusals,
});

/** `signatures` are the labels of their dates, by posted name. */
function correctionFields(
  later: readonly LaterSitting[],
  signatures: readonly (readonly [name: string, label: string])[],
): FormField<CorrectedAdoption> {
  return ask
    .group<CorrectedAdoption>({
      adopting: adoptingField(later),
      corrections: correctionsField,
      votes: votesField,
      signedOn: ask.group(
        Object.fromEntries(signatures.map(([name, label]) => [name, ask.day(label, { past: true })])),
      ),
    })
    .check(
      ({ votes }) => votes && votes.for <= votes.against && { field: 'for', code: 'NOT_ADOPTED_BY_VOTE' },
    )
    .check(({ adopting, signedOn }) =>
      Object.entries(signedOn)
        .filter(([, day]) => day < civilDay(adopting.openedAt))
        .map(([field]) => ({ field, code: 'SIGNED_BEFORE_ADOPTION' })),
    );
}

/** /conseil/seances/:slug/proces-verbal/correction: the adoption and the dates of the signatures, until publication. */
export const adoptionCorrection: ActScreens = correctionScreens({
  load: async (visit) => {
    const sitting = await keptSittingOf(visit, 'minutes.adopt');
    const minutes = await findMinutes(visit.ctx, sitting);
    const adoption = found(minutes.life.adoption);
    const later = await listLaterSittings(visit.ctx, sitting);
    return { sitting, minutes, adoption, signatures: minutes.life.signatures, later };
  },
  fields: ({ lang }, { minutes, signatures, later }) => {
    const w = inLang(recordWords, lang);
    const member = memberBy(minutes.record);
    return correctionFields(
      later,
      signatures.map((one) => [
        signatureField(one),
        w.signedOn(
          memberName(member(one.seatId), lang),
          one.capacity === 'president' ? w.chairing : w.secretary,
        ),
      ]),
    );
  },
  page: (visit, { sitting, minutes, adoption, signatures, later }) => {
    const { lang } = visit;
    const w = inLang(recordWords, lang);
    const path = addressOf(sitting, '/proces-verbal');
    const isPublished = minutes.state === 'published';
    return {
      record: { kind: adoptionKind, id: sitting.id, title: recordWords.adoptTitle, listedOn: path },
      crumbs: sittingCrumbs(visit, sitting, [{ path, label: w.minutes }]),
      lead: isPublished ? undefined : w.correctAdoptionLead,
      closed: isPublished ? w.adoptionFinal : null,
      withdrawable: false,
      saved: {
        adopting: later.find((one) => one.slug === adoption.by.slug),
        corrections: adoption.corrections,
        votes: adoption.votes,
        signedOn: Object.fromEntries(signatures.map((one) => [signatureField(one), one.signedOn])),
      },
    };
  },
  act: ({ ctx, viewer }, shown, request) => correctAdoption(ctx, viewer, shown, request),
  refusals: { ...recordRefusals, MINUTES_PUBLISHED: recordWords.adoptionFinal },
});
