// An outside writer holds a mandate in a territory, but it counts only on the dossier's pages: a new route is closed to it.
import type { Mandate, Viewer } from '#kit/context/viewer.ts';
import type { Route } from '#kit/http/route.ts';
import { isWriterPage } from '#label/public.ts';

const accountPages = /^\/(mon-espace|mon-compte|reglages|mandat|sortie)($|\/)/;

/** The person with the mandates that count on this route. */
export function withWriterLimits({ path, gate }: Route, person: Viewer): Viewer {
  const counts = (acting: Mandate): boolean => {
    if (acting.role !== 'territory_writer' || isWriterPage(path) || accountPages.test(path)) return true;
    // Behind a gate that refuses it, it is kept for the rules on conflicts of interest.
    return (
      gate.kind === 'permission' && !gate.admits({ ...person, acting }) && !path.startsWith('/candidatures')
    );
  };
  if (person.mandates.every(counts)) return person;
  const mandates = person.mandates.filter(counts);
  const acting = person.acting && counts(person.acting) ? person.acting : (mandates[0] ?? null);
  return { ...person, acting, mandates };
}
