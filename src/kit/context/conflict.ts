import type { Said } from '../base/i18n.ts';

/** Why a member of an applicant's team may not examine, decide or pay its file, whatever other mandate they hold. */
export function conflictOfInterest(organisationName: string): Said {
  return {
    fr: `Conflit d’intérêts : vous faites ou avez fait partie de l’équipe de « ${organisationName} », qui présente ce dossier. Une autre personne doit le traiter (loi n° 2013-907 du 11 octobre 2013, art. 2).`,
    en: `Conflict of interest: you are or were on the team of “${organisationName}”, which is submitting this application. Someone else must handle it (Act 2013-907 of 11 October 2013, art. 2).`,
  };
}
