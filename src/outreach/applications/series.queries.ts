import type { NumberSeries } from '#kit/context/declaration-shape.ts';

export const applicationSeries: NumberSeries = {
  name: 'application',
  label: { fr: 'Dernière candidature', en: 'Last application' },
  owners: `select id, title ->> 'fr', array(select max(number)::text from outreach.application where call_id = call.id)
    from outreach.call where closes_on > (select at::date - 90 from journal.entry order by seq desc limit 1)`,
};
