import { inLang } from '#kit/base/i18n.ts';
import { type Result, refuse } from '#kit/base/result.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import type { Fault } from '#kit/http/form.ts';
import { found } from '#kit/http/stop.ts';
import { knownCandidature } from '../../candidature/candidatures/access.page.ts';
import { tickedExpertises, usualNeeds } from '../../model/expertises.rules.ts';
import { readPlaces, readSirens } from './expert-profile.rules.ts';
import { candidatureIdentities } from './identities.queries.ts';
import { juryRefusals, juryWords } from './messages.ts';
import { expertiseQuestion } from './profile.page.tsx';
import { placeDossier } from './sessions.actions.ts';
import { findSession, sessionDossiers } from './sessions.queries.ts';

/** /jury/:session/dossiers/:slug: adds an application to the session, or edits what is known of it there. */
export const dossierPlace = actScreens({
  load: async (visit) => {
    const { ctx, params } = visit;
    const candidature = await knownCandidature(visit);
    const session = found(await findSession(ctx, params['session'] ?? ''));
    const identity = (await candidatureIdentities(ctx, [candidature.id])).get(candidature.id);
    const place = (await sessionDossiers(ctx, session.id)).find(
      (one) => one.candidatureId === candidature.id,
    );
    return { candidature, session, identity, needs: place?.needs ?? usualNeeds };
  },
  page: ({ lang }, { candidature, session, identity, needs }) => {
    const w = inLang(juryWords, lang);
    return {
      title: w.placeTitle(candidature.title[lang]),
      lead: w.placeLead,
      crumbs: [
        { path: '/jury', label: w.sessions },
        { path: `/jury/${session.slug}`, label: session.title[lang] },
      ],
      saved: {
        sirens: identity?.sirens.join(', '),
        territories: identity?.territories.join(', '),
        ...Object.fromEntries(needs.map((need) => [`expertise-${need}`, 'yes'])),
      },
      questions: [
        { kind: 'text', name: 'sirens', label: w.sirens, hint: w.sirensHint },
        { kind: 'text', name: 'territories', label: w.territories, hint: w.territoriesHint },
        expertiseQuestion(lang, w.needs, w.needsHint),
      ],
      button: w.save,
    };
  },
  act: async (
    { ctx, viewer },
    { candidature, session },
    { form },
  ): Promise<Result<unknown, FormRefusal<keyof typeof juryRefusals>>> => {
    const [sirens, territories] = [readSirens(form.text('sirens')), readPlaces(form.text('territories'))];
    const faults: Fault<keyof typeof juryRefusals>[] = [];
    if (!sirens.ok) faults.push({ field: 'sirens', code: 'SIREN_INVALID' });
    if (!territories.ok) faults.push({ field: 'territories', code: 'TERRITORY_UNKNOWN' });
    if (!sirens.ok || !territories.ok) return refuse(...faults);
    return placeDossier(ctx, viewer, {
      session: session.slug,
      candidature: candidature.slug,
      sirens: sirens.value,
      territories: territories.value,
      needs: tickedExpertises(form.values),
    });
  },
  refusals: juryRefusals,
  next: (_done, _visit, { session }) => `/jury/${session.slug}#dossiers`,
});
