/**
 * A program as an application writes it, compiled against version 0.9.0. The classes beside the
 * sources are run as they are: nothing compiles them again.
 */
package com.example.release090;
