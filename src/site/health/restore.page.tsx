import type { VNode } from 'preact';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { modeAllows } from '#kit/context/site-mode.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { FormScreens } from '#kit/forms/act-screens.tsx';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { countMail } from '#people/public.ts';
import { backupWords } from '../backups/messages.ts';
import { healthPath } from '../backups/rules.ts';
import { isPublicDemo } from '../backups/settings.page.tsx';
import { chooseSiteMode } from '../restore/actions.ts';
import { modeWords, sayRestoreLosses, restoreWords as w } from '../restore/messages.ts';
import { type IssuedNumbers, readIssuedNumbers, readRestoreState } from '../restore/queries.ts';
import { type ChosenMode, type RestoreState, restorePath } from '../restore/rules.ts';

interface Loaded {
  readonly state: RestoreState;
  readonly issued: readonly IssuedNumbers[];
  readonly waitingMail: number;
}

interface Answers {
  readonly mode: ChosenMode;
  readonly discardsMail: boolean;
  /** The last number of each series, by its key. */
  readonly [key: string]: string | boolean;
}

const said = (say: (lang: Lang) => string): Said => ({ fr: say('fr'), en: say('en') });

async function load({ ctx }: Visit): Promise<Loaded> {
  const state = await readRestoreState(ctx);
  return {
    state,
    issued: state.since ? await readIssuedNumbers(ctx, state) : [],
    waitingMail: (await countMail(ctx)).waiting,
  };
}

function numberField({ series, owner, latest }: IssuedNumbers): FormField<string> {
  const label = said((lang) => [series.label[lang], owner].filter(Boolean).join(', '));
  const hint = said((lang) => w.lastKnown[lang](latest[0]));
  if (series.isText) return ask.text(label, { hint, max: 15, width: 'medium' }).or('');
  return ask.integer(label, { hint, min: 0, max: 9_999_999 }).map(String, Number).or('');
}

function fields(_: Visit, { state, issued, waitingMail }: Loaded): FormField<Answers> {
  const numbers = Object.fromEntries(issued.map((one) => [one.key, numberField(one)]));
  const discard = ask.tick(said((lang) => w.discardsMail[lang](waitingMail)));
  return ask.group({
    mode: ask.choice(w.mode, { live: w.live, copy: w.copy }, { kind: 'radio', hint: w.modeHint }),
    discardsMail: modeAllows(state.mode, 'send') && !state.heldSince ? ask.fixed(false) : discard,
    ...(issued.length > 0 && ask.section(w.numbers, numbers, { kind: 'group', hint: w.numbersHint })),
  });
}

function Losses({ state, lang }: { readonly state: RestoreState; readonly lang: Lang }): VNode {
  return (
    <>
      {!modeAllows(state.mode, 'send') && state.address && <p>{w.address[lang](state.address)}</p>}
      {state.backupAt && (
        <Notice kind={state.needsReview ? 'warning' : 'info'}>
          <p>{w.restored[lang](formatInstant(state.backupAt, lang))}</p>
          {state.heldSince && state.needsReview && <p>{w.mailWaits[lang]}</p>}
          {sayRestoreLosses(state, lang).map((text) => (
            <p key={text}>{text}</p>
          ))}
        </Notice>
      )}
    </>
  );
}

/** /site/etat/restauration */
export const restoreScreens: FormScreens = fieldScreens({
  load,
  fields,
  page: ({ lang }, { state }) => ({
    path: restorePath,
    title: w.title[lang],
    crumbs: [{ path: healthPath, label: backupWords.health[lang] }],
    lead: modeWords[state.mode][lang],
    before: <Losses state={state} lang={lang} />,
    saved: {
      ...state.typedNumbers,
      mode: state.mode === 'live' || state.mode === 'copy' ? state.mode : undefined,
    },
    values: { discardsMail: state.mode === 'copy' },
    button: w.save[lang],
  }),
  act: (visit, { issued }, { values }) => {
    if (isPublicDemo(visit)) throw new Stop('FORBIDDEN', w.inDemo);
    const { mode, discardsMail } = values;
    const numbers = Object.fromEntries(
      issued.filter(({ key }) => values[key]).map(({ key }) => [key, String(values[key])]),
    );
    return chooseSiteMode(visit.ctx, {
      mode,
      address: visit.ctx.hosting?.address ?? null,
      review: { numbers, discardsMail },
    });
  },
  refusals: {},
});
