import { inLang } from '#kit/base/i18n.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { findRules } from '../assemblies/profile.queries.ts';
import { refusalsIn } from '../core/form.rules.ts';
import { bracketed, capitalised } from '../core/wording.rules.ts';
import { profileWords, semesterNames } from '../law/profile.messages.ts';
import type { SemesterReading } from '../law/profile.rules.ts';
import { semesterReadings } from '../law/video-law.rules.ts';
import { chooseSemester } from './actions.ts';
import { videoWords } from './messages.ts';

const readings: readonly SemesterReading[] = ['half_year', 'rolling'];

/** /conseil/regles/semestre: the two readings of « once per semester », and the one this assembly keeps. */
export const semesterForm: ActScreens = actScreens({
  load: async (visit) => {
    const organisationId = visit.viewer.acting?.organisationId ?? null;
    const { assembly, rules } = found(await findRules(visit.ctx, { organisationId, slug: null }));
    if (assembly.organisationId !== organisationId || rules.semester.value === 'not_asked')
      throw new Stop('NOT_FOUND');
    return { assembly, kept: rules.semester };
  },
  page: ({ lang }, { assembly, kept }) => {
    const w = inLang(videoWords, lang);
    const choices = readings.map((value) => {
      const { says, article } = semesterReadings[value];
      return {
        value,
        label: semesterNames[value][lang] + (value === 'half_year' ? ` (${w.byDefault})` : ''),
        hint: `${capitalised(says[lang])}${bracketed(article, lang)}.`,
      };
    });
    return {
      kicker: assembly.name,
      title: w.chooseTitle,
      lead: w.chooseLead,
      crumbs: [{ path: '/conseil/regles', label: profileWords.title[lang] }],
      saved: { reading: kept.value },
      questions: [{ kind: 'radio', name: 'reading', label: w.chooseLegend, choices }],
      button: w.keep,
      after: (
        <p class="muted">
          <span class="badge">{w.inferred}</span> {profileWords.why[lang]}
          {lang === 'fr' ? '\u00a0: ' : ': '}
          {kept.mark === 'I' && kept.why[lang]}.
        </p>
      ),
    };
  },
  act: ({ ctx, viewer }, _thing, { form, once }) =>
    chooseSemester(ctx, viewer, {
      reading: readings.find((one) => one === form.text('reading')) ?? null,
      once,
    }),
  refusals: refusalsIn(videoWords),
});
