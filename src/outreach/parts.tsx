export { AcceleratorResults } from './accelerators/section.component.tsx';
export { comingMissions, missionSection } from './missions/coming.component.tsx';
