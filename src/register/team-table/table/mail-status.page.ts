// The main contact's mail status, in the exports of the table that give their address.
import type { Lang } from '#kit/base/i18n.ts';
import type { DataColumn } from '#kit/lists/list.ts';
import { mailStatusExportName, mailStatusesOf } from '#people/public.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import type { StoredActor } from '#register/actors/fields/field.rules.ts';

const key = 'contact_mail_status';

function addressOf({ values }: StoredActor): string | null {
  return values['contact_email']?.toString() ?? null;
}

export async function withContactStatus(
  ctx: Reader,
  actors: readonly StoredActor[],
  lang: Lang,
): Promise<StoredActor[]> {
  const statuses = await mailStatusesOf(ctx, actors.map(addressOf));
  return actors.map((actor) => {
    const email = addressOf(actor);
    if (email === null) return actor;
    const status = mailStatusExportName.values[statuses.get(email)?.status ?? 'allowed'];
    return { ...actor, values: { ...actor.values, [key]: status[lang] } };
  });
}

/** `isId` keeps it off the page, and in the file whichever columns were chosen. */
export function contactStatusColumn(lang: Lang): DataColumn<StoredActor> {
  return {
    id: key,
    head: mailStatusExportName[lang],
    exportName: { ...mailStatusExportName, isLast: true },
    type: 'text',
    isId: true,
    sortable: false,
    value: ({ values }) => values[key]?.toString() ?? null,
  };
}
