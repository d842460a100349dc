import { inLang } from '#kit/base/i18n.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { memberName } from '../model/member-list.rules.ts';
import { addressOf } from '../sittings/request.page.ts';
import { signMinutes } from './adoption.actions.ts';
import { memberBy } from './build.rules.ts';
import { settleMinutes } from './draft.actions.ts';
import { recordRefusals, recordWords } from './messages.ts';
import { findMinutes, type MinutesFound } from './queries.ts';
import { keptSittingOf } from './request.page.ts';

function minutesPath({ record }: MinutesFound, rest = ''): string {
  return addressOf(record.sitting, `/proces-verbal${rest}`);
}

export const settlingForm: DeclaredForm<MinutesFound> = declareForm({
  load: async (visit) => findMinutes(visit.ctx, await keptSittingOf(visit, 'minutes.write')),
  form: ({ lang }, found) => ({
    path: minutesPath(found, '/projet'),
    hidden: { version: String(found.life.versions.length) },
    intro: recordWords.settleHint[lang],
    button: recordWords.settle[lang],
  }),
  act: ({ ctx, viewer, site }, { record }, { form, once }) => {
    const typed = Number(form.text('version'));
    const version = Number.isInteger(typed) ? typed : -1;
    return settleMinutes(ctx, viewer, { slug: record.sitting.slug, version, siteUrl: site.publicUrl, once });
  },
  refusals: recordRefusals,
  back: (_visit, found) => minutesPath(found),
});

/** `who` is « president-1 » or « secretary-12 ». */
function signerOf(who: string): { readonly seat: number; readonly capacity: 'president' | 'secretary' } {
  const [, capacity = '', seat = ''] = /^(president|secretary)-(\d{1,4})$/.exec(who) ?? [];
  return { seat: Number(seat), capacity: capacity === 'president' ? 'president' : 'secretary' };
}

/** Those who still have to sign, each with the `who` that names their field. */
function signersOf({ record, due }: MinutesFound) {
  const member = memberBy(record);
  return due.map(({ seatId, capacity }) => ({
    who: `${capacity}-${member(seatId).seat}`,
    member: member(seatId),
    capacity,
  }));
}

/** A date for each signer, `signedOn-<who>`; a blank one is still to come. With `who`, that signature alone is read. */
export const signatureForm: DeclaredForm<MinutesFound> = declareForm({
  load: async (visit) => findMinutes(visit.ctx, await keptSittingOf(visit, 'minutes.adopt')),
  form: ({ lang }, found) => {
    const w = inLang(recordWords, lang);
    return {
      path: minutesPath(found, '/signatures'),
      questions: signersOf(found).map(({ who, member, capacity }) => ({
        kind: 'day',
        name: `signedOn-${who}`,
        label: w.signedOn(memberName(member, lang), capacity === 'president' ? w.chairing : w.secretary),
        optional: true,
      })),
      button: w.recordSignatures,
    };
  },
  act: ({ ctx, viewer }, found, { form, once }) => {
    const dated = signersOf(found)
      .map((one) => one.who)
      .filter((who) => form.text(`signedOn-${who}`) !== '');
    const signatures = (form.text('who') === '' ? dated : [form.text('who')]).map((who) => {
      const field = `signedOn-${who}`;
      return { ...signerOf(who), signedOn: form.text(field), field };
    });
    return signMinutes(ctx, viewer, { slug: found.record.sitting.slug, signatures, once });
  },
  refusals: recordRefusals,
  back: (_visit, found) => minutesPath(found),
});
