// Who may read each marker. It imports nothing from the program.

export type Side = 'team' | 'company';
export type Profile = 'a' | 'b';
export type FigureType = 'turnover' | 'headcount' | 'valuation' | 'round';
export type Group = 'accounts' | 'headcount' | 'funding';

export const surveyYear = 2025;

export interface Marker {
  /** A number or a word that appears nowhere else. */
  readonly text: string;
  readonly kind: FigureType | 'need' | 'pitch' | 'remark';
  readonly profile: Profile;
  readonly year: number;
  /** The team, or the company of that profile. */
  hider: 'team' | Profile | null;
  stands: boolean;
  /** It is as the company’s last accepted answer left it. */
  isAnswer?: boolean;
  /** The confidential answer that will replace it once published. */
  awaits?: Marker | undefined;
}

export interface Edit {
  readonly marker: Marker;
  readonly side: Side;
  counts: () => boolean;
}

export interface Answer {
  readonly markers: readonly Marker[];
  readonly confidential: readonly string[];
  /** How many edits there were when it was sent. */
  readonly edits: number;
  /** The groups that the company has made public since. */
  readonly published: Set<Group | undefined>;
}

const groups: Partial<Record<Marker['kind'], Group>> = {
  turnover: 'accounts',
  valuation: 'accounts',
  headcount: 'headcount',
  round: 'funding',
};

const subjectOf = ({ kind, year, text }: Marker): string => `${kind} ${kind === 'round' ? text : year}`;

export class Model {
  /** The one whose visibility was set last comes last. */
  readonly markers = new Set<Marker>();
  readonly edits: Edit[] = [];
  readonly waiting = new Map<Profile, Answer>();
  /** The figure that each company sent from its account, while it waits. */
  readonly proposed = new Map<Profile, { readonly figure: Marker; readonly isSecret: boolean }>();
  /** Every address that was ever a contact's. */
  readonly mayBeMailed = new Map<string, boolean>();
  /** The address of each company's second contact. */
  readonly colleagues = new Map<Profile, string>();
  /** The companies that picked « Public » for their accounts. */
  readonly publishesAccounts = new Set<Profile>();
  /** `b` is then read in `a`. */
  isMerged = false;
  /** The groups and the subjects that each company keeps confidential. */
  readonly #kept = { a: new Set<string>(), b: new Set<string>() };
  /** The subjects that the team keeps confidential for each. */
  readonly #keptByTeam = { a: new Set<string>(), b: new Set<string>() };

  newMarker(kind: Marker['kind'], profile: Profile, year = surveyYear): Marker {
    const number = String(731_001 + this.markers.size);
    const text = groups[kind] ? number : `zq${kind}${number}`;
    const marker: Marker = { text, kind, profile, year, hider: null, stands: false };
    this.markers.add(marker);
    return marker;
  }

  newAddress(mayBeMailed: boolean): string {
    const address = `person${this.mayBeMailed.size}@exemple.invalid`;
    this.mayBeMailed.set(address, mayBeMailed);
    return address;
  }

  /** A refusal follows the person, and a successor inherits none. */
  replaceAddress(former: string, isSuccessor = false): string {
    const address = this.newAddress(isSuccessor || this.mayBeMailed.get(former) === true);
    this.mayBeMailed.set(former, false);
    return address;
  }

  family(profile: Profile): Profile[] {
    return this.isMerged ? ['a', 'b'] : [profile];
  }

  /** What another company hid during a merge is left to the team afterwards. */
  sideOf({ hider, profile }: Marker): Side | null {
    if (hider === null) return null;
    return hider !== 'team' && this.family(profile).includes(hider) ? 'company' : 'team';
  }

  mayRead(reader: 'public' | 'team' | Profile, marker: Marker): boolean {
    if (reader === 'team' || (marker.stands && marker.hider === null)) return true;
    if (reader === 'public' || !this.family(reader).includes(marker.profile)) return false;
    if (this.proposed.get(marker.profile)?.figure === marker) return true;
    return marker.kind === 'need' || this.sideOf(marker) === 'company';
  }

  keeps(profile: Profile, marker: Marker): boolean {
    const names = [groups[marker.kind] ?? '', subjectOf(marker)];
    return this.family(profile).some((one) => names.some((name) => this.#kept[one].has(name)));
  }

  keepsGroup({ profile, kind }: Marker): boolean {
    return this.#kept[profile].has(groups[kind] ?? '');
  }

  /** The markers that stand, of the same company, kind and year. */
  current(profile: Profile, kind: Marker['kind'], year = surveyYear): Marker[] {
    const profiles = groups[kind] ? this.family(profile) : [profile];
    return [...this.markers].filter(
      (one) => one.stands && profiles.includes(one.profile) && one.kind === kind && one.year === year,
    );
  }

  /** The team comes first. */
  hiderOfSubject(profile: Profile, marker: Marker): Side | null {
    if (this.family(profile).some((one) => this.#keptByTeam[one].has(subjectOf(marker)))) return 'team';
    return this.keeps(profile, marker) ? 'company' : null;
  }

  set(marker: Marker, side: Side | null, company = marker.profile): void {
    marker.stands = true;
    marker.isAnswer = false;
    marker.awaits = undefined;
    for (const one of [...this.markers].filter(({ awaits }) => awaits === marker)) {
      one.awaits = undefined;
      if (side === null) one.stands = false;
    }
    const isPublished = side === null && marker.hider !== null;
    marker.hider = side === 'company' ? company : side;
    if (isPublished || side === 'company') this.#endTeamChoice(marker);
    if (side === 'company' && groups[marker.kind]) this.#kept[company].add(subjectOf(marker));
    if (side === 'team' && groups[marker.kind]) this.#keptByTeam[company].add(subjectOf(marker));
    this.markers.delete(marker);
    this.markers.add(marker);
  }

  /** The team's choice ends once a published value, or the company's own, has taken the place of all of its values. */
  #endTeamChoice(marker: Marker): void {
    const same = this.current(marker.profile, marker.kind, marker.year).filter(
      (one) => subjectOf(one) === subjectOf(marker),
    );
    if (same.some((one) => this.sideOf(one) === 'team')) return;
    for (const one of this.family(marker.profile)) this.#keptByTeam[one].delete(subjectOf(marker));
  }

  add(marker: Marker, side: Side | null): void {
    this.set(marker, side ?? this.hiderOfSubject(marker.profile, marker));
  }

  /** Answers what it replaced. */
  replace(marker: Marker, side: Side | null): Marker[] {
    const before = this.current(marker.profile, marker.kind);
    for (const one of before) one.stands = false;
    this.add(marker, side);
    return before;
  }

  edited(marker: Marker, side: Side, counts = (): boolean => true): Edit {
    const edit = { marker, side, counts };
    this.edits.push(edit);
    return edit;
  }

  /** Anybody hides what is public. Only the side that hid a thing publishes it. */
  choose(marker: Marker, side: Side, isPublic: boolean): void {
    const isKept = side === 'team' && this.keeps(marker.profile, marker);
    if (!isPublic && marker.hider === null) this.set(marker, side);
    if (!isPublic && side === 'company' && marker.isAnswer && marker.hider === 'team') this.set(marker, side);
    if (isPublic && this.sideOf(marker) === side && !isKept) this.set(marker, null);
  }

  chooseGroup(profile: Profile, group: Group, side: Side, isPublic: boolean): void {
    const family = this.family(profile);
    const own = [...this.markers].filter(
      (one) => one.stands && family.includes(one.profile) && groups[one.kind] === group,
    );
    for (const marker of own) this.choose(marker, side, isPublic);
    for (const one of side === 'company' ? family : []) {
      if (isPublic && group === 'accounts') this.publishesAccounts.add(one);
      if (isPublic) this.waiting.get(one)?.published.add(group);
      if (isPublic) for (const name of [group, ...own.map(subjectOf)]) this.#kept[one].delete(name);
      else this.#kept[one].add(group);
    }
  }

  /** The latest word wins, but no edit by the team lifts a request for confidentiality. */
  accept(profile: Profile, { markers, confidential, edits, published }: Answer): void {
    for (const one of this.markers) if (one.profile === profile) one.isAnswer = false;
    for (const marker of markers) {
      const side = confidential.includes(marker.kind) ? 'company' : null;
      const later = this.edits
        .slice(edits)
        .filter(
          (one) =>
            one.counts() && one.marker.profile === profile && subjectOf(one.marker) === subjectOf(marker),
        );
      if (later.length === 0) {
        const hider = this.keeps(profile, marker) ? 'company' : side;
        const replaced = this.replace(marker, hider);
        marker.isAnswer = marker.kind in groups;
        if (hider && published.has(groups[marker.kind]))
          for (const one of replaced) {
            one.stands = one.hider === null;
            one.awaits = marker;
          }
      } else if (side && later.every((one) => one.side === 'team'))
        for (const one of this.current(profile, marker.kind)) {
          if (one.hider === null || one.kind === 'need') this.set(one, side);
          else this.#kept[profile].add(subjectOf(one));
        }
    }
    this.waiting.delete(profile);
  }

  /** The stricter wins. */
  merge(): void {
    const open = [...this.markers].filter((one) => one.stands && one.hider === null && groups[one.kind]);
    const hidings = open.map((marker) => {
      const other: Profile = marker.profile === 'a' ? 'b' : 'a';
      return { marker, other, side: this.hiderOfSubject(other, marker) };
    });
    this.isMerged = true;
    for (const { marker, other, side } of hidings) if (side) this.set(marker, side, other);
  }

  /** What is left to the team stays hidden for its own profile. */
  separate(): void {
    this.isMerged = false;
    for (const one of this.markers)
      if (one.stands && groups[one.kind] && this.sideOf(one) === 'team')
        this.#keptByTeam[one.profile].add(subjectOf(one));
  }
}
