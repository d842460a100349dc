import { convene, draftSitting } from './convocation-steps.ts';
import { accepted, laterOn } from './own-council.ts';
import { newCouncil } from './real-assembly.ts';
import type { Visitor } from './visitor.ts';
import type { World } from './world.ts';

export function memberName(seat: number): string {
  return `Membre ${String(seat).padStart(2, '0')} (fictif)`;
}

/** A real council in two groups, odd seats and even seats, whose sitting is due. Seat 1 presides. Answers its clerk. */
export async function clerkCouncil(
  world: World,
  {
    members,
    items,
    president = true,
    beforeAgenda,
  }: {
    members: number;
    items: number | readonly Readonly<Record<string, string>>[];
    president?: boolean;
    beforeAgenda?: (clerk: Visitor) => Promise<unknown>;
  },
): Promise<{ clerk: Visitor; base: string }> {
  const clerk = await newCouncil(world);
  const assembly = {
    name: 'Conseil d’Armor',
    profile: 'common',
    seats: String(members),
    sourceTitle: 'Arrêté',
  };
  await accepted(clerk, '/conseil/assemblee', assembly);
  const rows = Array.from({ length: members }, (_, index) => {
    const seat = index + 1;
    return `${seat};${memberName(seat)};${seat % 2 ? 'Littoral' : 'Bocage'};2026-04-12;membre-${seat}@exemple.invalid`;
  });
  const text = ['Numéro de siège;Nom;Groupe;Début;E-mail', ...rows].join('\n');
  const body = new URLSearchParams([
    ['text', text],
    ['notify', 'yes'],
    ['create', 'Littoral'],
    ['create', 'Bocage'],
  ]);
  await clerk.raw('/conseil/membres/import/confirmation', { method: 'POST', body });
  const options = (await clerk.get('/conseil/president')).root.querySelectorAll('[name=member] option');
  if (president)
    await accepted(clerk, '/conseil/president', { member: options[1]?.getAttribute('value') ?? '' });
  await beforeAgenda?.(clerk);
  const base = await draftSitting(clerk, { day: '2026-11-29' });
  const agenda = typeof items === 'number' ? Array.from({ length: items }, () => ({})) : items;
  for (const [index, fields] of agenda.entries()) {
    const rank = index + 1;
    const item = new URLSearchParams({
      titleFr: `Affaire ${rank}`,
      object: `Objet ${rank}`,
      note: 'Note.',
      ...fields,
    });
    await clerk.raw(`${base}/preparation/points/nouveau`, { method: 'POST', body: item });
  }
  await convene(clerk, base);
  await laterOn(world, '2026-11-29T17:30:00Z');
  return { clerk, base };
}
