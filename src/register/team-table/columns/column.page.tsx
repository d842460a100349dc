import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { valueList } from '#kit/fields/field.ts';
import { type ActPage, type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { undoDays } from '#people/public.ts';
import { choiceColour, ownField } from '#register/actors/fields/describe.rules.ts';
import type { OwnColumn } from '#register/actors/fields/field.rules.ts';
import { ownColumns } from '#register/actors/fields/queries.ts';
import { fieldTypes } from '#register/actors/model/shipped-fields.rules.ts';
import { editColumn, retypeColumn, setPublic, setRemoved } from './actions.ts';
import { afterChange, askedKey, columnPath, fromTable, listPath, tableAddress } from './list.page.tsx';
import { colourNames, columnRefusals, columnWords, typeNames } from './messages.ts';
import { type ColumnUse, columnCells, type ViewUse, viewsUsing } from './queries.ts';
import { type Cell, hasChoices, retype } from './retype.rules.ts';

/** Finds the champion rule sets that use a column; a higher module gives it. */
export type FindRuleSets = (ctx: Ctx, key: string) => Promise<readonly ColumnUse[]>;

interface Loaded {
  readonly column: OwnColumn;
  readonly cells: readonly Cell[];
  readonly ruleSets: readonly ColumnUse[];
  readonly views: readonly ViewUse[];
}

/** The forms of one column. Each change that reaches beyond its name says first what it affects. */
export function columnForms(
  findRuleSets: FindRuleSets,
): Record<'edit' | 'type' | 'visibility' | 'removal', ActScreens> {
  const load = async (visit: Visit): Promise<Loaded> => {
    const { ctx } = visit;
    // A removal sent twice must reach its action, which answers that it is done.
    const isPost = visit.request.method === 'POST';
    const column = found(
      (await ownColumns(ctx)).find((one) => one.key === askedKey(visit) && (isPost || !one.removed)),
    );
    const cells = (await columnCells(ctx, column)).filter((cell) => cell.value !== null);
    return {
      column,
      cells,
      ruleSets: await findRuleSets(ctx, column.key),
      views: await viewsUsing(ctx, column.key),
    };
  };
  return {
    edit: editForm(load),
    type: typeForm(load),
    visibility: visibilityForm(load),
    removal: removalForm(load),
  };
}

type Load = (visit: Visit) => Promise<Loaded>;

function frame({ lang, path }: Visit, { key, label }: OwnColumn): Pick<ActPage, 'title' | 'crumbs' | 'tabs'> {
  const w = inLang(columnWords, lang);
  const pages = { '': w.settings, '/type': w.type, '/visibilite': w.visibility, '/suppression': w.removeTab };
  return {
    title: label[lang],
    crumbs: [{ path: listPath, label: w.title }],
    tabs: Object.entries(pages).map(([end, name]) => ({
      path: columnPath(key) + end,
      label: name,
      current: path === columnPath(key) + end,
    })),
  };
}

/** How many organisations have the choice, and which views filter on it. */
function choiceHint({ cells, views }: Loaded, code: string, lang: Lang): string {
  const w = inLang(columnWords, lang);
  const names = views.filter((view) => view.choices.includes(code)).map((view) => view.name[lang]);
  const count = w.choiceUse(cells.filter((cell) => valueList(cell.value).includes(code)).length);
  return names.length === 0 ? count : `${count} ${w.choiceViews(names)}`;
}

function editForm(load: Load): ActScreens {
  return actScreens({
    load: async (visit) => ({ ...(await load(visit)), table: await tableAddress(visit) }),
    page: (visit, loaded) => {
      const { column, table } = loaded;
      const w = inLang(columnWords, visit.lang);
      const { label } = column;
      const choices = hasChoices(column.type) ? column.choices.filter((choice) => !choice.removed) : [];
      const colours = choicesOf(inLang(colourNames, visit.lang));
      const names = choices.flatMap(({ code }, index): Question[] => [
        {
          kind: 'text',
          name: code,
          label: w.choice(index + 1),
          hint: choiceHint(loaded, code, visit.lang),
          maxlength: 100,
        },
        {
          kind: 'choice',
          name: `${code}_colour`,
          label: w.colour(index + 1),
          choices: colours,
          prompt: false,
        },
      ]);
      const added: Question = {
        kind: 'long',
        name: 'choices',
        label: w.newChoices,
        hint: w.onePerLine,
        optional: true,
      };
      const group: Question = {
        kind: 'group',
        name: 'list',
        label: w.choices,
        hint: w.choicesHint,
        questions: [...names, added],
      };
      return {
        ...frame(visit, column),
        ...fromTable(visit, table),
        questions: [
          { kind: 'text', name: 'nameFr', label: w.name, maxlength: 100 },
          { kind: 'text', name: 'nameEn', label: w.nameEn, optional: true, maxlength: 100 },
          ...(hasChoices(column.type) ? [group] : []),
        ],
        saved: {
          nameFr: label.fr,
          nameEn: label.en === label.fr ? '' : label.en,
          ...Object.fromEntries(choices.map(({ code, name }) => [code, name])),
          ...Object.fromEntries(choices.map((one) => [`${one.code}_colour`, choiceColour(one)])),
        },
        button: w.save,
      };
    },
    act: async ({ ctx, viewer }, { column, views, table }, { form, once }) => {
      const done = await editColumn({ ctx, viewer, once }, column.key, form);
      const isRemoved = (code: string): boolean => code in form.values && form.text(code) === '';
      // The list of columns names the views that lose a choice.
      const back = views.some((view) => view.choices.some(isRemoved)) ? null : table;
      return done.ok ? ok(back ?? afterChange(column.key)) : done;
    },
    refusals: columnRefusals,
    next: (path) => path,
  });
}

function typeForm(load: Load): ActScreens {
  return actScreens({
    load: async (visit) => {
      const asked =
        visit.request.method === 'POST'
          ? (await visit.form()).text('type')
          : visit.url.searchParams.get('type');
      return { ...(await load(visit)), type: fieldTypes.find((one) => one === asked) };
    },
    page: (visit, loaded) => {
      const { lang } = visit;
      const w = inLang(columnWords, lang);
      const { column, type = column.type } = loaded;
      const common = {
        ...frame(visit, column),
        lead: w.currentType(typeNames[column.type][lang]),
        button: w.retype,
      };
      const others = fieldTypes
        .filter((one) => one !== column.type)
        .map((one) => (
          <li key={one}>
            <a href={visit.href(`${columnPath(column.key)}/type?type=${one}`)}>{typeNames[one][lang]}</a>
          </li>
        ));
      if (type === column.type) return { ...common, instead: <p>{w.pickType}</p>, after: <ul>{others}</ul> };
      const { lost } = retype(column, type, loaded.cells);
      return {
        ...common,
        lead: `${common.lead} ${w.newType(typeNames[type][lang])}`,
        before: (
          <>
            <Effects visit={visit} loaded={loaded} breaks />
            <Notice
              kind={lost.length > 0 ? 'warning' : 'info'}
              text={lost.length > 0 ? w.lost(lost.length) : w.allConvert}
            />
            <Values visit={visit} column={column} cells={lost} caption={w.lostCaption} most={200} />
          </>
        ),
        hidden: { type, lost: String(lost.length) },
        button: { label: w.retype, kind: lost.length > 0 ? 'danger' : undefined },
      };
    },
    act: ({ ctx, viewer }, { column, type }, { form, once }) =>
      retypeColumn({ ctx, viewer, once }, column.key, type ?? column.type, Number(form.text('lost'))),
    refusals: columnRefusals,
    reloads: true,
    next: afterChange,
  });
}

function visibilityForm(load: Load): ActScreens {
  return actScreens({
    load,
    page: (visit, loaded) => {
      const w = inLang(columnWords, visit.lang);
      const { column, cells } = loaded;
      return {
        ...frame(visit, column),
        lead: column.public ? w.public : w.private,
        before: (
          <>
            <Notice
              kind={column.public ? 'info' : 'warning'}
              text={column.public ? w.makePrivateLead : w.makePublicLead}
            />
            <Effects visit={visit} loaded={loaded} breaks={false} />
            {!column.public && (
              <Values visit={visit} column={column} cells={cells} caption={w.examples} most={10} />
            )}
          </>
        ),
        hidden: { public: column.public ? 'no' : 'yes' },
        button: column.public ? w.makePrivate : w.makePublic,
      };
    },
    act: ({ ctx, viewer }, { column }, { form, once }) =>
      setPublic({ ctx, viewer, once }, column.key, form.text('public') === 'yes' && !column.removed),
    refusals: columnRefusals,
    next: afterChange,
  });
}

function removalForm(load: Load): ActScreens {
  return actScreens({
    load,
    page: (visit, loaded) => ({
      ...frame(visit, loaded.column),
      lead: columnWords.removeLead[visit.lang](undoDays),
      before: <Effects visit={visit} loaded={loaded} breaks />,
      button: { label: columnWords.remove[visit.lang], kind: 'danger' },
    }),
    act: ({ ctx, viewer }, { column }, { once }) => setRemoved({ ctx, viewer, once }, column.key, true),
    refusals: columnRefusals,
    next: afterChange,
  });
}

function Effects({ visit, loaded, breaks }: { visit: Visit; loaded: Loaded; breaks: boolean }): VNode {
  const { lang } = visit;
  const w = inLang(columnWords, lang);
  const used = (['ruleSets', 'views'] as const).filter((kind) => loaded[kind].length > 0);
  return (
    <>
      <p>
        {w.values(loaded.cells.length)} {used.length === 0 && w.unused}
      </p>
      {used.map((kind) => (
        <section key={kind}>
          <h2>{w[kind]}</h2>
          <ul>
            {loaded[kind].map(({ name, path }) => (
              <li key={path}>
                <a href={visit.href(path)}>{name[lang]}</a>
              </li>
            ))}
          </ul>
        </section>
      ))}
      {breaks && used.length > 0 && <p>{w.usesBreak}</p>}
    </>
  );
}

interface ValuesProps {
  readonly visit: Visit;
  readonly column: OwnColumn;
  readonly cells: readonly Cell[];
  readonly caption: string;
  readonly most: number;
}

function Values({ visit: { lang }, column, cells, caption, most }: ValuesProps): VNode {
  const w = inLang(columnWords, lang);
  const field = ownField(column);
  return (
    <DataTable
      caption={caption}
      note={cells.length > most && w.more(cells.length - most)}
      dense
      rows={cells.slice(0, most)}
      columns={[
        { head: w.profile, cell: (cell) => cell.actorName },
        { head: w.value, text: true, cell: (cell) => field.show(cell.value, lang) },
      ]}
    />
  );
}
