import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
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
  act: ({ ctx, viewer }, { record }, { form, once }) => {
    const typed = Number(form.text('version'));
    const version = Number.isInteger(typed) ? typed : -1;
    return settleMinutes(ctx, viewer, { slug: record.sitting.slug, version, once });
  },
  refusals: recordRefusals,
  back: (_visit, found) => minutesPath(found),
});

/** `who` is « president-1 » or « secretary-12 ». */
function signerOf(who: string): { readonly seat: number; readonly capacity: 'president' | 'secretary' } {
  const [, capacity = '', seat = ''] = /^(president|secretary)-(\d{1,4})$/.exec(who) ?? [];
  return { seat: Number(seat), capacity: capacity === 'president' ? 'president' : 'secretary' };
}

export const signatureForm: DeclaredForm<{ readonly found: MinutesFound; readonly who: string }> =
  declareForm({
    load: async (visit) => ({
      found: await findMinutes(visit.ctx, await keptSittingOf(visit, 'minutes.adopt')),
      who: (await visit.form()).text('who'),
    }),
    form: ({ lang }, { found, who }) => {
      const w = inLang(recordWords, lang);
      const { seat, capacity } = signerOf(who);
      const member = memberBy(found.record)(
        found.record.sitting.seats.find((one) => one.number === seat)?.id ?? '',
      );
      return {
        path: minutesPath(found, '/signatures'),
        hidden: { who },
        questions: [
          { kind: 'day', name: `signedOn-${who}`, label: w.signedOn(memberName(member, lang), w[capacity]) },
        ],
        button: { label: w.recordSignature, kind: 'secondary' },
      };
    },
    act: async ({ ctx, viewer }, { found, who }, { form, once }) => {
      const field = `signedOn-${who}`;
      const given = { slug: found.record.sitting.slug, ...signerOf(who), signedOn: form.text(field), once };
      const done = await signMinutes(ctx, viewer, given);
      return done.ok ? done : refuse(...done.refusals.map((one) => ({ ...one, field: one.field && field })));
    },
    refusals: recordRefusals,
    back: (_visit, { found }) => minutesPath(found),
  });
