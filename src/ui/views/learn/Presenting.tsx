// Loads the styles of the presentation mode, and ends that mode when the user leaves full screen.
import { useEffect } from 'react';
import { present } from '../../store/view.ts';
import './present.css';

export default function Presenting() {
  useEffect(() => {
    // The browser takes the Escape that ends its full screen for itself.
    const leave = () => {
      if (!document.fullscreenElement) present(false);
    };
    document.addEventListener('fullscreenchange', leave);
    return () => document.removeEventListener('fullscreenchange', leave);
  }, []);
  return null;
}
