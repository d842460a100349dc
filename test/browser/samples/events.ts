const eventPages = `modifier publication annulation suppression import presences inscrits inscrits.xlsx inscrits.csv
  inscrits/nouvelle inscrits/:registration inscrits/selection/presence inscrits/selection/retrait inscrits/selection/courriel
  invites invites.xlsx invites.csv image questionnaire`;

/** The example has no event and no member: the stories of `src/events` and `src/register/community/memberships` open these pages. */
export const eventSamples: Readonly<Record<string, null>> = {
  '/agenda.ics': null,
  '/agenda/:id': null,
  '/agenda/:id/evenement.ics': null,
  '/agenda/inscription/:token': null,
  '/agenda/inscription/:token/evenement.ics': null,
  '/agenda/:id/image.jpg': null,
  '/agenda/invitation/:token': null,
  '/territoire/adherents/:id': null,
  '/territoire/adherents/:id/paiements/:payment': null,
  '/territoire/adherents/:id/paiements/nouveau': null,
  '/territoire/adherents/:id/recu': null,
  '/mon-entreprise/adhesion/recu': null,
  // Closed in the example.
  '/territoire/adherer': null,
  '/territoire/evenements.xlsx': null,
  '/territoire/evenements.csv': null,
  ...Object.fromEntries(eventPages.split(/\s+/).map((page) => [`/territoire/evenements/:id/${page}`, null])),
};
