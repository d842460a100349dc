import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import { redirect } from '#kit/http/answers.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { rehearseWave } from './actions.ts';
import { wavePageWords } from './messages.ts';

const rehearsal = declareForm({
  load: ({ site }) => {
    if (!site.demo || !site.example) throw new Stop('NOT_FOUND');
    return null;
  },
  form: ({ lang }) => ({
    path: '/instruction',
    intro: wavePageWords.lead[lang],
    button: { label: wavePageWords.rehearse[lang], kind: 'secondary' },
  }),
  act: async ({ ctx, viewer }) => {
    await rehearseWave(ctx, viewer);
    ctx.live.publish('people/organisations');
    return ok(null);
  },
  refusals: {},
  back: () => '/instruction',
});

/** POST /instruction: files the rehearsal of the first wave. Only in a demonstration; done already, the list shows it. */
export const postWaveRehearsal: Screen = rehearsal.postOn((visit) => redirect(visit, '/instruction'));

/** Lets the office of a demonstration file the fifteen candidatures of 2014 again; afterwards, says how to answer for their teams. */
export function WaveRehearsal({ visit, rehearsed }: { visit: Visit; rehearsed: boolean }) {
  const w = inLang(wavePageWords, visit.lang);
  return (
    <section class="card" aria-labelledby="wave">
      <h2 id="wave" class="card-title">
        {w.title}
      </h2>
      {rehearsed ? (
        <p>
          {w.filed} <a href={visit.href('/entrer-comme')}>{w.enterAs}</a>
        </p>
      ) : (
        <rehearsal.Form visit={visit} thing={null} />
      )}
    </section>
  );
}
