import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { eachMandate, roleNames } from '#kit/context/viewer.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { hiddenFromDemo } from '../core/demo.queries.ts';
import { departureNotice } from '../mandates/departure-notice.component.tsx';
import {
  colleaguesPath,
  type HandoverFile,
  handoverPath,
  isColleague,
  mayHandOver,
} from '../mandates/handover.rules.ts';
import { MandateBadge } from '../mandates/list.page.tsx';
import { findMandate, listMandates, type MandateHeld } from '../mandates/mandates.queries.ts';
import { mandateWords } from '../mandates/messages.ts';
import { handOver } from './actions.ts';
import { handoverRefusals, handoverWords } from './messages.ts';
import { type HandoverSource, successorsOf } from './queries.ts';

/** GET /mandats/passation. Ended roles are listed too: somebody who has left may still have files. */
export const showColleagues: Screen = async (visit) => {
  const { lang, viewer } = visit;
  const [w, names] = [inLang(handoverWords, lang), inLang(mandateWords, lang)];
  const hidden = await hiddenFromDemo(visit);
  const rows = (await listMandates(visit.ctx, null)).filter(
    (row) => !hidden.has(row.id) && eachMandate(viewer).some((one) => mayHandOver(one, row)),
  );
  const outcome = visit.url.searchParams.get('fait');
  return page(visit, {
    title: w.title,
    heading: { lead: w.about },
    crumbs: [],
    notice:
      outcome === 'partiel'
        ? { kind: 'warning', text: w.partly }
        : outcome === 'oui'
          ? { kind: 'success', text: w.done }
          : null,
    body: (
      <DataTable
        caption={w.people}
        empty={w.nobody}
        rows={rows}
        columns={[
          {
            head: names.person,
            cell: (one) => <a href={visit.href(handoverPath(one.id))}>{one.name ?? names.nameErased}</a>,
          },
          { head: names.role, cell: (one) => roleNames[one.role][lang] },
          { head: names.organisation, cell: (one) => one.organisationName },
          { head: names.state, cell: (one) => <MandateBadge visit={visit} state={one.state} /> },
        ]}
      />
    ),
  });
};

interface Departure {
  readonly from: MandateHeld;
  readonly source: HandoverSource;
  readonly successors: readonly MandateHeld[];
  /** Null for an administrator, who may not read them. */
  readonly files: readonly HandoverFile[] | null;
}

async function loadDeparture(visit: Visit, sources: readonly HandoverSource[]): Promise<Departure> {
  const from = found(await findMandate(visit.ctx, visit.params['id'] ?? ''));
  const hidden = await hiddenFromDemo(visit);
  if (!mayHandOver(visit.viewer, from) || hidden.has(from.id)) throw new Stop('NOT_FOUND');
  const source = found(sources.find((one) => one.role === from.role));
  const mayRead = eachMandate(visit.viewer).some((one) => isColleague(one, from));
  return {
    from,
    source,
    successors: (await successorsOf(visit.ctx, from)).filter((one) => !hidden.has(one.id)),
    files: mayRead ? (await source.files(actionContextOf(visit), from)).filter((one) => !one.isOwn) : null,
  };
}

/** /mandats/:id/passation */
export function handoverForm(sources: readonly HandoverSource[]): ActScreens {
  return actScreens({
    load: async (visit) => {
      const departure = await loadDeparture(visit, sources);
      return { ...departure, warning: await departureNotice(visit, [departure.from]) };
    },
    page: ({ lang, href }, { from, successors, files, warning }) => {
      const w = inLang(handoverWords, lang);
      const nameOf = ({ name }: MandateHeld): string => name ?? mandateWords.nameErased[lang];
      return {
        title: w.title,
        kicker: `${nameOf(from)}, ${roleNames[from.role][lang]}`,
        crumbs: [{ path: colleaguesPath, label: w.title }],
        closed: successors.length === 0 ? w.alone : null,
        before: successors.length > 0 && warning,
        button: w.send,
        questions: [
          {
            kind: 'picker',
            name: 'successor',
            label: w.successor,
            hint: w.successorHint,
            choices: successors.map((one) => ({ value: one.id, label: nameOf(one) })),
          },
          ...(from.state === 'in_force' ? [{ kind: 'tick', name: 'end', label: w.end } as const] : []),
        ],
        after: files && (
          <DataTable
            caption={w.files}
            empty={w.noFile}
            rows={files}
            columns={[{ head: w.file, cell: (one) => <a href={href(one.path)}>{one.title[lang]}</a> }]}
          />
        ),
      };
    },
    mails: {
      to: {
        fr: 'la personne qui prend la suite, et aux candidats qui changent d’interlocuteur',
        en: 'the successor, and to applicants whose contact changes',
      },
    },
    act: (visit, { source, from }, sent) => handOver(actionContextOf(visit), source, from, sent),
    next: ({ hasEnded, isPartial }, { viewer }, { from }) =>
      hasEnded && from.personId === viewer.personId
        ? '/mon-espace'
        : `${colleaguesPath}?fait=${isPartial ? 'partiel' : 'oui'}`,
    refusals: handoverRefusals,
  });
}
