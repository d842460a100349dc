import { inLang } from '#kit/base/i18n.ts';
import { scopedPath } from '#kit/context/scope.ts';
import type { Screen } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { assemblyWords } from './messages.ts';
import { listAssemblies } from './queries.ts';
/** GET /assemblees: the assemblies that sit in public. */
export const showAssemblies: Screen = async (visit) => {
  const w = inLang(assemblyWords, visit.lang);
  const assemblies = (await listAssemblies(visit.ctx)).filter((one) => one.openTo === 'everybody');
  return page(visit, {
    title: w.assemblies,
    heading: {},
    body: (
      <>
        {assemblies.length === 0 ? (
          <div class="empty">
            <h2>{w.empty}</h2>
            <p>{w.emptyHint}</p>
          </div>
        ) : (
          <ul class="cards">
            {assemblies.map((one) => (
              <li key={one.id} class="card">
                <h2 class="card-title">
                  <a href={visit.href(scopedPath('council', one, '/conseil'))}>{one.name}</a>
                </h2>
                <p>{w.seatCount(one.seats)}</p>
              </li>
            ))}
          </ul>
        )}
      </>
    ),
  });
};
