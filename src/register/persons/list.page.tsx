import { inLang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { askedPage, pageLinks } from '#kit/ui/paged.tsx';
import { isTeam } from '../contacts/forms.page.tsx';
import { showContacts } from '../contacts/list.page.tsx';
import { contactWords } from '../contacts/messages.ts';
import { personsPath, refusalsImportPath } from '../contacts/paths.rules.ts';
import type { OpenPanel } from '../core/panel.page.ts';
import { undoRefusalsImport } from './actions.ts';
import { personWords, statusWords } from './messages.ts';
import { type Registrants, searchPersons } from './queries.ts';
import { personResults, personsTable } from './results.component.tsx';

const size = 50;

const undoForm: DeclaredForm<string> = fieldForm({
  load: async (visit) => found(isTeam(visit) ? await hiddenField(visit, 'import') : null),
  form: ({ lang }, id) => ({
    path: personsPath,
    hidden: { import: id },
    button: { label: statusWords.undo[lang], kind: 'secondary' },
  }),
  act: ({ ctx }, id) => undoRefusalsImport(ctx, id),
  refusals: {},
  back: () => personsPath,
});

/** /territoire/personnes?q=…&contacts=non. It offers no mailing: a registration is no consent to one. */
export function personsPage(registrants: Registrants): ActScreens {
  const show: Screen = async (visit) => {
    if (!isTeam(visit)) throw new Stop('NOT_FOUND');
    const { ctx, lang, url } = visit;
    const w = inLang(personWords, lang);
    const query = (url.searchParams.get('q') ?? '').slice(0, 254).toWellFormed();
    const othersOnly = url.searchParams.get('contacts') === 'non';
    const importId = url.searchParams.get('import') ?? '';
    const offset = (askedPage(visit) - 1) * size;
    const { total, persons } = await searchPersons(ctx, registrants, {
      query,
      othersOnly,
      offset,
      limit: size,
    });
    return page(visit, {
      title: w.title,
      heading: { lead: othersOnly ? w.others : w.lead },
      crumbs: [{ path: '/territoire/contacts', label: contactWords.title[lang] }],
      actions: [{ path: refusalsImportPath, label: contactWords.importRefusals[lang] }],
      body: (
        <>
          {isId(importId) && (
            <Notice kind="success" text={statusWords.imported[lang]}>
              <undoForm.Form visit={visit} thing={importId} />
            </Notice>
          )}
          <form class="search-box" method="get" action={visit.href(personsPath)}>
            <div class="field">
              <label for="person">{w.search}</label>
              <input type="search" id="person" name="q" value={query} />
            </div>
            <button type="submit" class="button" data-kind="secondary">
              {w.submit}
            </button>
          </form>
          {await personsTable(visit, persons, w.title)}
          {pageLinks(visit, total, { label: w.title, size })}
        </>
      ),
    });
  };
  return { upload: false, show, post: undoForm.postOn(show) };
}

/** GET /territoire/contacts. The others are below the list and not in it, so its mailings and its export leave them out. */
export function contactsAndOthers(
  registrants: Registrants,
): (visit: Visit, open: OpenPanel) => Promise<Response> {
  return async (visit, open) => {
    const query = (visit.url.searchParams.get('q') ?? '').slice(0, 254);
    return showContacts(visit, open, await personResults(visit, registrants, query, true));
  };
}
