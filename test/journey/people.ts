import type { Journey } from './user.ts';

const colleagues = [
  {
    user: 'Bruno',
    name: 'Bruno Le Gall',
    email: 'bruno@example.org',
    roles: ['Direction du programme', 'Autorité qui décide', 'Gestionnaire de fonds'],
  },
  { user: 'Chloé', name: 'Chloé Morvan', email: 'chloe@example.org', roles: ['Opérateur'] },
] as const;

/** Anna invites Bruno and Chloé, who sign in with the links that the operator prints. Four submissions. */
export async function invitePeople(journey: Journey): Promise<void> {
  const anna = await journey.user('Anna');
  for (const { user, name, email, roles } of colleagues) {
    await anna.follow('Mon espace', 'Inviter une personne');
    await anna.submit('Envoyer l’invitation', {
      'Adresse électronique': email,
      'Prénom et nom': name,
      ...Object.fromEntries(roles.map((role) => [role, true])),
    });
    anna.sees('Ce site n’envoie pas de courriel', `totem sign-in-link ${email}`);
    const colleague = await journey.user(user);
    await colleague.open(await journey.signInLink(email));
    await colleague.submit('Me connecter');
    colleague.sees(`Bonjour ${name}`, ...roles);
  }
}
