import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { ActPage, ActScreens } from '#kit/forms/act-screens.tsx';
import { actScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { expertiseKeys, expertises } from '../../model/expertises.rules.ts';
import { readProfile, typedProfile } from './expert-profile.rules.ts';
import { saveProfile } from './experts.actions.ts';
import { profileRefusals, profileWords } from './experts.messages.ts';
import type { KnownExpert } from './identities.queries.ts';
import { juryRefusals } from './messages.ts';

/** What somebody knows, or what a dossier asks for: as many as one likes. */
export function expertiseQuestion(lang: Lang, label: string, hint: string): Question {
  const questions = expertiseKeys.map(
    (key): Question => ({ kind: 'tick', name: `expertise-${key}`, label: expertises[key][lang] }),
  );
  return { kind: 'group', name: 'expertises', label, hint, questions };
}

/** The page that edits an expert's profile. Saving adds a version, and conflicts are looked for again. */
export function profileScreens(
  load: (visit: Visit) => Promise<KnownExpert>,
  frame: (visit: Visit, expert: KnownExpert) => ActPage,
): ActScreens {
  return actScreens<KnownExpert, string, unknown>({
    load,
    reloads: true,
    checksVersion: true,
    page: (visit, expert) => {
      const w = inLang(profileWords, visit.lang);
      const ties = (['mandates', 'funders', 'others'] as const).map(
        (name): Question => ({ kind: 'long', name, label: w[name], hint: w[`${name}Why`], optional: true }),
      );
      return {
        ...frame(visit, expert),
        headers: { 'cache-control': 'private, no-store' },
        before: <p>{w.version(expert.version)}</p>,
        hidden: { version: String(expert.version) },
        saved: expert.version === 0 ? {} : typedProfile(expert),
        questions: [
          {
            kind: 'text',
            name: 'organisation',
            label: w.organisation,
            hint: w.organisationWhy,
            maxlength: 200,
            autocomplete: 'organization',
          },
          { kind: 'number', name: 'siren', label: w.siren, hint: w.sirenWhy, optional: true },
          { kind: 'text', name: 'territories', label: w.territories, hint: w.territoriesWhy },
          expertiseQuestion(visit.lang, w.expertises, w.expertisesWhy),
          ...ties,
        ],
        button: w.save,
      };
    },
    act: async ({ ctx, viewer, lang }, expert, { form }) => {
      const profile = readProfile(form.values, lang);
      if (!profile.ok) return profile;
      const read = Math.max(0, Math.trunc(Number(form.text('version')) || 0));
      return saveProfile(ctx, viewer, { expertId: expert.id, read, profile: profile.value });
    },
    refusals: { ...juryRefusals, ...profileRefusals },
  });
}
