export { AcceleratorResults } from './accelerators/section.component.tsx';
