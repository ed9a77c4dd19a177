// Stands in for Node's types when the page is checked. @exodus/bytes asks for them, and they would allow APIs that browsers lack.
export {};
