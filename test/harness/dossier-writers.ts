import { teamWords } from '#label/candidature/team/messages.ts';
import { signIn } from './territories.ts';
import type { Visitor } from './visitor.ts';
import type { World } from './world.ts';

/** Invites somebody from the team page of the candidature at `file`, with the access that it proposes, and signs them in. */
export async function outsideWriter(
  world: World,
  lead: Visitor,
  file: string,
  email: string,
): Promise<Visitor> {
  const form = (await lead.get(`${file}/dossier/equipe`)).form(teamWords.invite);
  await lead.send(form, { name: 'Wanda Quenardel (fictive)', email });
  return signIn(world, email);
}
