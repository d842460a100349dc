// A team's saved views of any working list. The team is the organisation of the mandate under which the list is read.
import { inLang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { splitScope } from '#kit/context/scope.ts';
import { may } from '#kit/context/viewer.ts';
import { type ActScreens, actScreens, type Sent } from '#kit/forms/act-screens.tsx';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import { redirect } from '#kit/http/answers.ts';
import { markSaved } from '#kit/http/just-saved.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { ListView, SiteFrame, Visit } from '#kit/http/visit.ts';
import { listWords } from '#kit/lists/messages.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { withdrawView } from './actions.ts';
import { saveListView } from './list-views.actions.ts';
import { readListViews, type ViewPlace } from './list-views.queries.ts';
import { listViewRefusals, listViewWords } from './messages.ts';

export const teamViews: NonNullable<SiteFrame['listViews']> = async ({ ctx, viewer }, path) => {
  if (!viewer.acting || !may(viewer, registerPermissions, 'list_view.save')) return null;
  const teamId = viewer.acting.organisationId;
  return { id: teamId, views: await readListViews(ctx, { teamId, path }) };
};

export interface AskedView extends ViewPlace {
  /** The list's path, with its territory's prefix if it has one. */
  readonly address: string;
  readonly query: string;
  readonly view?: ListView | undefined;
  /** Sent back with the form. */
  readonly hidden: Readonly<Record<string, string>>;
}

/** Reads `liste`, `equipe`, `vue` and `requete`. Stops whoever is not of that team, or may not read that list. */
export async function askedView(visit: Visit, mayRead: (path: string) => boolean): Promise<AskedView> {
  const posted = visit.request.method === 'POST' ? await visit.form() : null;
  const text = (name: string): string => posted?.text(name) ?? visit.url.searchParams.get(name) ?? '';
  const [address, id] = [text('liste'), text('vue')];
  const teamId = text('equipe') || found(visit.viewer.acting).organisationId;
  const { path } = splitScope(address);
  if (visit.viewer.acting?.organisationId !== teamId || !mayRead(path)) throw new Stop('NOT_FOUND');
  const view = (await readListViews(visit.ctx, { teamId, path })).find((one) => one.id === id);
  if (id !== '' && !posted) found(view);
  const asked = posted || visit.url.searchParams.has('requete') ? text('requete') : (view?.query ?? '');
  const query = String(new URLSearchParams(asked));
  return {
    teamId,
    path,
    address,
    query,
    view,
    hidden: { liste: address, equipe: teamId, vue: id, requete: query },
  };
}

function addressOf({ address, query }: AskedView, id?: string): string {
  const search = [query, id && `onglet=${id}`].filter(Boolean).join('&');
  return search === '' ? address : `${address}?${search}`;
}

/** Answers the address to go to. */
async function saveOrDelete(
  visit: Visit,
  asked: AskedView,
  { form, once }: Sent,
): Promise<Result<string, FormRefusal<keyof typeof listViewRefusals | 'ALREADY_DONE' | FieldRefusal>>> {
  const { view, query } = asked;
  if (form.text('act') === 'delete') {
    if (!view) return refuse('ALREADY_DONE');
    const done = await withdrawView(visit.ctx, view.id, those(registerPermissions, 'list_view.save'));
    // With a query, the list does not return to the view that it remembers.
    return done.ok ? ok(`${asked.address}?onglet=`) : done;
  }
  if (query.length > 2000) return refuse('VIEW_TOO_LONG');
  const reader = new FormReader(form);
  const name = reader.result(reader.text('name', 100));
  if (!name.ok) return name;
  const others = (await readListViews(visit.ctx, asked)).filter((one) => one.id !== view?.id);
  if (view && others.some((one) => one.name === name.value))
    return refuse({ field: 'name', code: 'VIEW_NAME_TAKEN' });
  const done = await saveListView(visit, { ...asked, name: name.value, replaces: view?.id }, once);
  return done.ok ? ok(addressOf(asked, view && done.value)) : done;
}

/** Saves a view; or renames, updates or deletes the one that `load` finds. */
export function listViewForm(load: (visit: Visit) => Promise<AskedView>): ActScreens {
  return actScreens({
    load,
    page: ({ lang }, asked) => {
      const [w, l] = [inLang(listViewWords, lang), inLang(listWords, lang)];
      const { view, query, hidden } = asked;
      const isUpdate = view !== undefined && view.query !== query;
      const deletion = { label: w.delete, kind: 'danger', name: 'act', value: 'delete' } as const;
      return {
        title: view ? (isUpdate ? l.updateView : l.editView) : l.saveView,
        lead: isUpdate ? w.updateLead : w.lead,
        crumbs: [{ path: addressOf(asked, view?.id), label: w.list }],
        hidden,
        // Each save gives the view a new id, so the view of an outdated form is no longer found.
        saved: hidden['vue'] ? { name: view?.name } : undefined,
        questions: [
          { kind: 'text', name: 'name', label: w.name, ...(!view && { hint: w.nameHint }), maxlength: 100 },
        ],
        button: [{ label: l.saveView }, ...(view && !isUpdate ? [deletion] : [])],
      };
    },
    act: saveOrDelete,
    refusals: listViewRefusals,
    next: (address, visit) => markSaved(visit, redirect(visit, address)),
  });
}
